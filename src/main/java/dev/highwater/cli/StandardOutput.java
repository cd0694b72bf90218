package dev.highwater.cli;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Makes a command fail whose result could not be written, for example to a full disk. */
public final class StandardOutput {
  private static final int TYPE_MASK = 0170000;
  private static final int PIPE = 0010000;
  private static final int SOCKET = 0140000;

  private StandardOutput() {}

  /** Returns the status with which to exit. */
  public static int checked(int status, PrintStream out, PrintStream err) {
    if (status != 0 || !out.checkError() || mayHaveLostItsReader()) {
      return status;
    }
    err.println("The output is incomplete: it could not be written.");
    return 1;
  }

  /** A reader such as {@code head} leaves when it has enough, which is no failure. */
  private static boolean mayHaveLostItsReader() {
    try {
      int type = (int) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & TYPE_MASK;
      return type == PIPE || type == SOCKET;
    } catch (IOException | UnsupportedOperationException e) {
      return true;
    }
  }
}
