package dev.highwater.notification;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The problems that one node has found, the worst first. Members exchange it as JSON, so component
 * names must not change.
 *
 * @param partial whether some may be missing
 */
public record ProblemReport(List<Problem> problems, boolean partial) {
  /** Bounds what a member writes to the database each second. */
  static final int MAX_PROBLEMS = 500;

  public static final ProblemReport UNKNOWN = new ProblemReport(List.of(), true);

  /** The node that is affected most explains a problem. The rest only breaks ties. */
  private static final Comparator<Problem> MOST_AFFECTED_FIRST =
      Comparator.comparing(Problem::severity)
          .thenComparing(Problem::count, Comparator.nullsLast(Comparator.reverseOrder()))
          .thenComparing(Problem::since)
          .thenComparing(Problem::cause);

  /** Combines the nodes' reports. Their order does not matter, so every node gets the same list. */
  public static ProblemReport merge(List<ProblemReport> reports) {
    Map<String, Problem> byId = new HashMap<>();
    reports.stream()
        .flatMap(report -> report.problems.stream())
        .sorted(MOST_AFFECTED_FIRST)
        .forEachOrdered(problem -> byId.merge(problem.id(), problem, Problem::plus));
    return new ProblemReport(
        byId.values().stream().sorted(Problem.WORST_FIRST).toList(),
        reports.stream().anyMatch(ProblemReport::partial));
  }

  /** The worst ones that a node reports at most, without those that a destination's stands for. */
  ProblemReport cut() {
    List<Problem> whole = problems.stream().filter(problem -> !problem.isPart()).toList();
    return new ProblemReport(
        whole.stream().limit(MAX_PROBLEMS).toList(), partial || whole.size() > MAX_PROBLEMS);
  }
}
