package dev.zonekeeper.kubernetes;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that need Kubernetes' API server and no nodes. They get it as a parameter, an {@link
 * ApiServer} or the {@link ControlPlane}, and are skipped where it cannot be had. {@code ./verify}
 * runs them with {@code --kubernetes}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("api-server")
@ExtendWith(ControlPlane.Extension.class)
public @interface WithApiServer {}
