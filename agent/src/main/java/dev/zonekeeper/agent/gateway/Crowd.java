package dev.zonekeeper.agent.gateway;

/** Messages that are at work, and others that wait until they may be. */
interface Crowd {
  int inFlight();

  int waiting();

  /** Those of both, each of which is in one or the other. */
  default Crowd and(Crowd other) {
    return new Crowd() {
      @Override
      public int inFlight() {
        return Crowd.this.inFlight() + other.inFlight();
      }

      @Override
      public int waiting() {
        return Crowd.this.waiting() + other.waiting();
      }
    };
  }

  /** Those that have to pass one and then the other. */
  static Crowd inTwoSteps(Crowd first, Crowd second) {
    return new Crowd() {
      @Override
      public int inFlight() {
        return second.inFlight();
      }

      @Override
      public int waiting() {
        return first.waiting() + second.waiting();
      }
    };
  }
}
