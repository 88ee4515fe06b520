package io.sluice.sync.sender.net;

import java.io.IOException;

/** A receiver has refused a question, and would refuse it again. */
public final class QuestionRefusedException extends IOException {
  QuestionRefusedException(String message) {
    super(message);
  }
}
