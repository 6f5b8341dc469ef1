package synod.lua;

/** A script has used up its steps or its memory. No script can catch this. */
public final class BudgetExceeded extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final boolean isOfMemory;

  private BudgetExceeded(String message, boolean isOfMemory) {
    super(message, null, false, false);
    this.isOfMemory = isOfMemory;
  }

  static BudgetExceeded ofSteps() {
    return new BudgetExceeded("the script ran too many steps", false);
  }

  static BudgetExceeded ofMemory() {
    return new BudgetExceeded("the script used too much memory", true);
  }

  public boolean isOfMemory() {
    return isOfMemory;
  }
}
