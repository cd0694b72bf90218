package dev.highwater.cli;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/**
 * All output of a command, escaped for the terminal. A command reports its result both as text and
 * as JSON, and {@code --json} selects which is printed.
 */
final class CommandOutput {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  @Option(names = "--json", description = "Print JSON, one object per line.")
  private boolean json;

  void println() {
    println("");
  }

  void println(String line) {
    if (!json) {
      write(TerminalText.escape(line) + System.lineSeparator());
    }
  }

  /** Overwrites the terminal's current line. */
  void redraw(String line) {
    if (!json) {
      write("\r" + TerminalText.escape(line));
    }
  }

  boolean isJson() {
    return json;
  }

  void json(Object value) {
    if (json) {
      jsonLine(JsonMapper.shared().writeValueAsString(value));
    }
  }

  /** Prints compact JSON, with or without {@code --json}. */
  void jsonLine(String line) {
    write(TerminalText.asciiJson(line) + "\n");
  }

  /** The same for a line that may be too long for a string. {@link #hasFailed} flushes it. */
  void jsonLine(ChunkedLine line) throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    if (line.isPlain()) {
      line.chunks().forEach(chunk -> out.print(new String(chunk, StandardCharsets.ISO_8859_1)));
    } else {
      var text = new InputStreamReader(line.open(), StandardCharsets.UTF_8);
      char[] piece = new char[8 * 1024];
      for (int read = text.read(piece); read >= 0; read = text.read(piece)) {
        out.print(TerminalText.asciiJson(new String(piece, 0, read)));
      }
    }
    out.print('\n');
  }

  /** Prints a remark that is not part of the result to standard error. */
  void note(String line) {
    spec.commandLine().getErr().println(TerminalText.escape(line));
  }

  /** Whether the reader of a pipe has left, or the disk is full. */
  boolean hasFailed() {
    return spec.commandLine().getOut().checkError();
  }

  private void write(String text) {
    PrintWriter out = spec.commandLine().getOut();
    out.print(text);
    out.flush();
  }
}
