package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.jupiter.api.io.TempDir;

/**
 * The commands of docs/operator/README.md, block by block, in one shell, as its reader would run
 * them.
 */
@Tag("kubernetes")
@Order(3)
final class OperatorPageTest {
  private static final Duration SOON = Duration.ofSeconds(30);

  @RegisterExtension static final KubernetesExtension EXTENSION = new KubernetesExtension();

  @RegisterExtension final TestWatcher leftovers = EXTENSION.deletingAfterFailure("resources");

  @TempDir private Path folder;

  @Test
  void every_block_of_the_page_does_what_it_says() throws IOException {
    List<String> blocks = PageShell.blocks("docs/operator/README.md");
    assertThat(blocks).anyMatch(block -> block.contains("nsupdate"));
    PageShell shell = new PageShell(folder, EXTENSION.cluster());
    for (String block : blocks) {
      if (block.contains("delete dnszone,updatekey")) {
        programsTakeTheirSettings(shell);
        secondariesElsewhereFollow(shell);
        twoPrimariesAreReplacedWithTwoInSync(shell);
        theServiceForUpdatesComesBack(shell);
      }
      String own =
          block.contains("IMAGE=") ? "NAMESPACE=resources IMAGE=zonekeeper TAG=test\n" : "";
      if (block.startsWith("dig ")) {
        AtomicReference<String> last = new AtomicReference<>("");
        await()
            .atMost(SOON)
            .untilAsserted(() -> {
              last.set(shell.run(block, own).expect(0).out());
              assertThat(last.get()).contains("192.0.2.1");
              assertThat(last.get().contains("works")).isEqualTo(block.contains(" TXT"));
            });
      } else {
        shell.run(block, own).expect(0);
      }
    }
    // Not before: a cluster that is left here is in the way of other tests.
    Path _ = Program.assumeBuilt("external-dns");
  }

  /** The examples of docs/operator/keys.md. */
  private void programsTakeTheirSettings(PageShell shell) throws IOException {
    String keys = String.join("---\n", PageShell.blocks("docs/operator/keys.md", "yaml"));
    shell
        .run(
            """
            kubectl -n $NAMESPACE apply -f - <<'END'
            %s
            END
            kubectl -n $NAMESPACE wait --for=condition=Ready --timeout=1m updatekey --all
            kubectl -n $NAMESPACE create service clusterip shop --tcp=80
            kubectl -n $NAMESPACE annotate service shop external-dns.kubernetes.io/hostname=shop.example.com
            """
                .formatted(keys),
            "")
        .expect(0);
    if (Program.canBeBuilt("external-dns")) {
      externalDnsTakesItsSettings(shell);
    }
    shell
        .run(
            """
            secret() { kubectl -n $NAMESPACE get secret certificates -o jsonpath="{.data.$1}" | base64 -d; }
            cat >certificate.yaml <<END
            $(secret 'issuer\\.yaml' | sed "s/demo-rw.$NAMESPACE.svc/$RW/; s/^metadata:/&\\n  namespace: web/")
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: certificates, namespace: web}
            stringData: {secret: "$(secret secret)"}
            ---
            apiVersion: cert-manager.io/v1
            kind: Certificate
            metadata: {name: example, namespace: web}
            spec: {secretName: example, issuerRef: {name: certificates}, dnsNames: [example.com]}
            END
            timeout 60 '%s' certificate.yaml $RO:53 1
            """
                .formatted(Program.assumeBuilt("cert-manager-solver")),
            "")
        .expect(0);
  }

  private static void externalDnsTakesItsSettings(PageShell shell) {
    shell
        .run(
            """
            eval "$(kubectl -n $NAMESPACE get secret external-dns -o go-template='
              {{- range $name, $value := .data}}{{$name}}={{$value | base64decode | printf "%%q"}}{{"\\n"}}{{end}}' |
              sed -n 's/^EXTERNAL_DNS/export &/p')"
            EXTERNAL_DNS_RFC2136_HOST=$RW '%s' --once --source=service --namespace=$NAMESPACE \
              --publish-internal-services --policy=sync --txt-owner-id=page
            dig +short @$RW shop.example.com | grep .
            """
                .formatted(Program.assumeBuilt("external-dns")),
            "")
        .expect(0);
  }

  /** As in docs/operator/instances.md. */
  private static void secondariesElsewhereFollow(PageShell shell) {
    shell
        .run(
            """
            kubectl -n $NAMESPACE apply -f - <<'END'
            apiVersion: zonekeeper.dev/v1alpha1
            kind: Bind9Instance
            metadata: {name: europe}
            spec: {clusterRef: demo, resources: {requests: {cpu: 10m}}}
            END
            kubectl -n $NAMESPACE wait --for=condition=Ready --timeout=2m bind9instance/europe
            RO=$(kubectl -n $NAMESPACE get service europe -o jsonpath='{.spec.clusterIP}')
            # The Service leads to the pod a moment after that is ready; the first answer counts.
            timeout 60 sh -c "until dig +short +tries=1 @$RO www.example.com >first; do :; done"
            cat first; grep -qx 192.0.2.1 first
            printf "server $RW\\nzone example.com\\nupdate add far.example.com 60 TXT works\\nsend\\n" | nsupdate -k me.key
            kubectl -n $NAMESPACE apply -f - <<'END'
            apiVersion: zonekeeper.dev/v1alpha1
            kind: DNSZone
            metadata: {name: later}
            spec: {zoneName: later.example, clusterRef: demo}
            END
            """,
            "")
        .expect(0);
    for (String question : List.of("far.example.com TXT", "later.example SOA")) {
      await(question)
          .atMost(SOON)
          .until(() -> !shell.run("dig +short @$RO " + question, "").expect(0).out().isBlank());
    }
  }

  /** Before the operator would look at a cluster that is ready anyway, after 30 s. */
  private static void theServiceForUpdatesComesBack(PageShell shell) {
    shell
        .run(
            """
            kubectl -n $NAMESPACE delete service demo-rw --wait=false
            kubectl -n $NAMESPACE wait --for=create --timeout=20s service/demo-rw
            RW=$(kubectl -n $NAMESPACE get service demo-rw -o jsonpath='{.spec.clusterIP}')
            timeout 60 sh -c "until dig +short +tries=1 @$RW far.example.com TXT | grep works; do :; done"
            """,
            "")
        .expect(0);
  }

  /** As in docs/operator/clusters.md. */
  private static void twoPrimariesAreReplacedWithTwoInSync(PageShell shell) {
    shell
        .run(
            """
            change() {
              generation=$(kubectl -n $NAMESPACE patch bind9cluster demo --type=merge -p "$1" -o jsonpath='{.metadata.generation}')
              kubectl -n $NAMESPACE wait --for=jsonpath='{.status.observedGeneration}'=$generation --timeout=1m bind9cluster/demo
              kubectl -n $NAMESPACE wait --for=condition=Ready --timeout=4m bind9cluster/demo
            }
            change '{"spec": {"primary": {"replicas": 2}}}'
            kubectl -n $NAMESPACE get pods -l zonekeeper.dev/kind=primary --watch --no-headers >pods 2>&1 &
            watch=$!
            change '{"spec": {"primary": {"resources": {"requests": {"cpu": "150m"}}}}}'
            kill $watch
            cat pods
            awk '{ up[$1] = $2 == "1/1" && $3 == "Running"; n = 0; for (pod in up) n += up[pod]; if (NR > 1 && n < 2) exit 1 }' pods
            kubectl -n $NAMESPACE get pod demo-primary-0 -o yaml | grep 'cpu: 150m'
            dig +short @$RW far.example.com TXT | grep works
            """,
            "")
        .expect(0);
  }
}
