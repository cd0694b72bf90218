package benchmark.rig;

import benchmark.rig.ComparisonReport.Figure;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Figures of builds that run one after the other, reported as ratios to the baseline's. */
final class BuildFigures {
  private final Testbed bed;
  private final String setting;
  private final Map<Key, double[]> baseline = new HashMap<>();
  private final Map<Key, double[]> current = new LinkedHashMap<>();

  private record Key(ComparisonRow row, String unit, Target target) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Key key && row == key.row && unit.equals(key.unit);
    }

    @Override
    public int hashCode() {
      return unit.hashCode();
    }
  }

  interface Work {
    void run() throws IOException;
  }

  BuildFigures(Testbed bed, String setting) {
    this.bed = bed;
    this.setting = setting;
  }

  /** Takes the milliseconds of the work in each round. The target is for the ratio. */
  double[] time(ComparisonRow row, Build build, String unit, Target target, Work work) throws IOException {
    return add(
        row, build, unit, target,
        _ -> {
          long begin = System.nanoTime();
          work.run();
          return (System.nanoTime() - begin) / 1e6;
        });
  }

  double[] add(ComparisonRow row, Build build, String unit, Target target, Rounds.Sampler<Double> sampler)
      throws IOException {
    double[] values = new double[bed.options().rounds];
    for (int round = 0; round < values.length; round++) {
      values[round] = sampler.sample(round);
    }
    (build.isBaseline() ? baseline : current).put(new Key(row, unit, target), values);
    return values;
  }

  void against(ComparisonRow row, Build build, String unit, double[] values, Figure other, Target target)
      throws IOException {
    bed.report().ratio(row, build, new Figure(setting + ": " + unit, values), other, target);
  }

  void report() throws IOException {
    Build build = Build.of(bed.options()).getFirst();
    for (var entry : current.entrySet()) {
      Key key = entry.getKey();
      if (baseline.containsKey(key)) {
        against(key.row, build, key.unit, entry.getValue(), new Figure("baseline", baseline.get(key)), key.target);
      } else {
        bed.report().absolute(key.row, build, new Figure(setting + ": " + key.unit, entry.getValue()), Target.NONE);
      }
    }
  }
}
