package dev.highwater.cli;

import java.io.Console;
import java.util.Optional;

/** Shows progress: redrawn in place on a terminal, as occasional lines otherwise. */
final class ProgressBar {
  private static final int WIDTH = 30;
  private static final int UPDATES_PER_LINE = 20;

  private final CommandOutput out;

  /** False when output is redirected. */
  private final boolean terminal =
      Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();

  private int maxLength;
  private int updates;

  ProgressBar(CommandOutput out) {
    this.out = out;
  }

  /**
   * Shows the current progress.
   *
   * @param fraction from 0 to 1
   */
  void show(double fraction, String text) {
    if (terminal) {
      out.redraw(line(fraction, text));
    } else if (updates++ % UPDATES_PER_LINE == 0) {
      out.println(line(fraction, text));
    }
  }

  /** Ends the terminal's line, so that other output does not run into it. */
  void interrupt() {
    if (terminal) {
      out.println();
    }
  }

  /** Prints the final state. */
  void end(double fraction, String text) {
    if (terminal) {
      out.redraw("");
    }
    out.println(line(fraction, text));
  }

  /** Pads the line on a terminal to overwrite the previous one. */
  private String line(double fraction, String text) {
    int done = (int) Math.round(fraction * WIDTH);
    String line = "[" + "#".repeat(done) + " ".repeat(WIDTH - done) + "] " + text;
    maxLength = Math.max(maxLength, line.length());
    return terminal ? line + " ".repeat(maxLength - line.length()) : line;
  }
}
