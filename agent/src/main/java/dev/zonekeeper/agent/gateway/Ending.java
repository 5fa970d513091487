package dev.zonekeeper.agent.gateway;

import java.util.function.Consumer;

/**
 * What is to be done when work has given its answer, or has failed, now or {@linkplain Answer.Later
 * later}. A resource around that work, so it is no frame on the stacks of thousands that wait.
 */
final class Ending implements AutoCloseable {
  private final Consumer<Answer> note;
  private final Runnable atLast;
  private boolean isPostponed;

  /**
   * @param note told the answer, if there is one
   * @param atLast run after that, in any case
   */
  Ending(Consumer<Answer> note, Runnable atLast) {
    this.note = note;
    this.atLast = atLast;
  }

  /** Takes what the work has returned, and returns what is to be handed on in its place. */
  Answer of(Answer answer) {
    if (!(answer instanceof Answer.Later later)) {
      note.accept(answer);
      return answer;
    }
    isPostponed = true;
    return new Answer.Later(
        later.event(),
        () -> {
          try (var ending = new Ending(note, atLast)) {
            return ending.of(later.next().take());
          }
        });
  }

  @Override
  public void close() {
    if (!isPostponed) {
      atLast.run();
    }
  }
}
