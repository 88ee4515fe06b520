package io.sluice.it;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * Skips the tests and the nested classes of a class if an assumption fails in its
 * {@code @BeforeAll} method. Maven would otherwise report such a class as passed, with no tests.
 * The extension applies to the whole module.
 */
public final class AbortedSetUp
    implements LifecycleMethodExecutionExceptionHandler, ExecutionCondition {
  @Override
  public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable thrown)
      throws Throwable {
    if (!(thrown instanceof TestAbortedException)) {
      throw thrown;
    }
    context.getStore(Namespace.GLOBAL).put(AbortedSetUp.class, thrown);
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    Throwable aborted = context.getStore(Namespace.GLOBAL).get(AbortedSetUp.class, Throwable.class);
    return aborted == null
        ? ConditionEvaluationResult.enabled("not part of an aborted class")
        : ConditionEvaluationResult.disabled(aborted.getMessage());
  }
}
