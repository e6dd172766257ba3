"""The same raw data in Bandera, gbstats, SciPy and R."""

import json
import os
import subprocess

import numpy as np
import pytest
from gbstats.bayesian.tests import EffectBayesianABTest
from gbstats.frequentist.tests import FrequentistConfig, SequentialConfig, SequentialTwoSidedTTest, TwoSidedTTest
from gbstats.models import statistics as gb
from gbstats.utils import check_srm
from scipy import optimize, stats

SUM = {"event": "value", "aggregation": "sum"}
SHARE = {"event": "conversion"}
ABSOLUTE = SequentialConfig(difference_type="absolute")


def close(expected):
    return pytest.approx(expected, rel=1e-9, abs=1e-13)


def event(values, counts=1):
    """The count and the sum of one event, for each unit."""
    return np.column_stack(np.broadcast_arrays(counts, np.rint(values * 1000))).astype(int)


def request(goal, arms, weights=None, **plan):
    weights = weights or [100 / len(arms)] * len(arms)
    plan |= {"goal": goal, "variations": [{"variation": f"v{arm}", "weight": each} for arm, each in enumerate(weights)]}
    units = np.vstack([np.insert(rows, 0, arm, axis=1) for arm, rows in enumerate(arms)])
    return json.dumps({"plan": plan, "units": units.tolist()})


def analyze(*requests):
    output = subprocess.check_output([os.environ["BANDERA_SIM"], "analyze"], input="\n".join(requests), text=True)
    return [json.loads(line) for line in output.splitlines()]


def treatment(goal, arms):
    return analyze(request(goal, arms))[0]["goal"][1]


def r(expression, **vectors):
    """Evaluates an expression in R."""
    script = "input <- file('stdin', 'r');" + "".join(f"{name} <- scan(input, nlines=1, quiet=TRUE);" for name in vectors)
    lines = "".join(" ".join(map(str, vector)) + "\n" for vector in vectors.values())
    command = ["Rscript", "--default-packages=stats", "-e", f"{script} cat(sprintf('%.17g', {expression}))"]
    return [float(word) for word in subprocess.check_output(command, input=lines, text=True).split()]


def mean(values):
    return gb.SampleMeanStatistic(n=len(values), sum=values.sum(), sum_squares=values @ values)


def proportion(values):
    return gb.ProportionStatistic(n=len(values), sum=values.sum())


def ends(interval):
    return [interval["lower"], interval["upper"]]


def sequential_p_value(a, b, pooled_variance):
    """The p-value of gbstats, with the pooled variance where that is more cautious."""

    class Pooled(SequentialTwoSidedTTest):
        variance = pooled_variance * (1 / a.n + 1 / b.n)

    return max(test(a, b, ABSOLUTE).p_value for test in (SequentialTwoSidedTTest, Pooled))


def check_gbstats(ours, a, b, pooled_variance):
    welch = TwoSidedTTest(a, b, FrequentistConfig(difference_type="absolute")).compute_result()
    sequential = SequentialTwoSidedTTest(a, b, ABSOLUTE).compute_result()
    bayesian = EffectBayesianABTest(a, b).compute_result()
    assert [ours["value"], ours["variance"]] == close([b.unadjusted_mean, b.variance])
    assert [*ends(ours["welch"]), ours["welch_p_value"]] == close([*welch.ci, welch.p_value])
    assert ends(ours["difference"]) == close(sequential.ci)
    assert ours["p_value"] == close(sequential_p_value(a, b, pooled_variance))
    assert [ours["lift"]["estimate"], ours["chance_to_win"]] == close([bayesian.expected, bayesian.chance_to_win])

    # Fieller's interval, from its definition: the lifts that the sequential test does not reject.
    critical = (sequential.ci[1] - sequential.expected) / sequential.uplift.stddev

    def excess(lift):
        error = np.sqrt(b.variance / b.n + (1 + lift) ** 2 * a.variance / a.n)
        return abs(sequential.expected - lift * a.unadjusted_mean) - critical * error

    assert ends(ours["lift"]) == close([optimize.brentq(excess, bayesian.expected, far, xtol=1e-15) for far in (-99, 99)])


def check_welch(ours, expression, **vectors):
    expected = r(f"with({expression}, c(conf.int, p.value))", **vectors)
    assert [*ends(ours["welch"]), ours["welch_p_value"]] == close(expected)


@pytest.fixture
def random():
    return np.random.default_rng(1)


@pytest.fixture(params=[(200, 120), (3_000, 3_100), (30_000, 2_000)], ids=str)
def values(request, random):
    """Skewed values of two arms, about three standard errors apart."""
    shift = 3 * np.sqrt(sum(1 / size for size in request.param))
    return [random.lognormal(3 + arm * shift, 0.8, size).round(3) for arm, size in enumerate(request.param)]


def test_means(values):
    a, b = values
    ours = treatment(SUM, [event(a), event(b)])
    check_gbstats(ours, mean(a), mean(b), mean(np.hstack(values)).variance)
    check_welch(ours, "t.test(b, a)", a=a, b=b)
    welch = stats.ttest_ind(b, a, equal_var=False)
    assert [*ends(ours["welch"]), ours["welch_p_value"]] == close([*welch.confidence_interval(), welch.pvalue])


def test_proportions(values):
    hits = [arm > 30 for arm in values]
    ours = treatment(SHARE, [event(0, arm) for arm in hits])
    check_gbstats(ours, *map(proportion, hits), proportion(np.hstack(hits)).variance)


@pytest.mark.parametrize("aggregation", ["mean", "rate"])
def test_ratios(values, random, aggregation):
    def ratio(x, y):
        return gb.RatioStatistic(n=len(x), m_statistic=mean(x), d_statistic=mean(y), m_d_sum_of_products=x @ y)

    counts = [random.poisson(3, len(arm)) for arm in values]
    sums = [np.rint(arm * count) for arm, count in zip(values, counts)]
    goal = {"event": "value", "aggregation": aggregation}
    if aggregation == "mean":
        ours = treatment(goal, list(map(event, sums, counts)))
    else:
        ours = treatment(goal | {"per": "view"}, [np.hstack([event(0, x), event(0, y)]) for x, y in zip(sums, counts)])
    check_gbstats(ours, *map(ratio, sums, counts), ratio(np.hstack(sums), np.hstack(counts)).variance)


def test_cuped(values, random):
    def adjusted(x, y, theta=0):
        return gb.RegressionAdjustedStatistic(len(x), mean(x), mean(y), x @ y, theta)

    before = [random.gamma(2, 30, len(arm)).round() for arm in values]
    after = [x + y / 2 for x, y in zip(values, before)]
    ours = treatment(SUM | {"covariate": "before"}, [np.hstack([event(x), event(y)]) for x, y in zip(after, before)])
    theta = gb.compute_theta(*map(adjusted, after, before))
    x, y = np.hstack(after), np.hstack(before)
    check_gbstats(ours, *map(adjusted, after, before, [theta] * 2), adjusted(x, y, theta).variance)
    check_welch(ours, "{e <- resid(lm(x ~ y)); t.test(e[-(1:n)], e[1:n])}", x=x, y=y, n=[len(after[0])])


def test_winsorizing(values, random):
    a, b = arms = [arm * (random.random(len(arm)) < 0.7) for arm in values]
    both = np.hstack(arms)
    cap = np.quantile(both[both > 0], 0.97).round(3)
    ours = treatment(SUM | {"cap_quantile": 0.97}, [event(a), event(b)])
    assert ours == treatment(SUM | {"cap": cap}, [event(a), event(b)])
    check_gbstats(ours, mean(a.clip(max=cap)), mean(b.clip(max=cap)), mean(both.clip(max=cap)).variance)
    check_welch(ours, "{x <- c(a, b); k <- round(quantile(x[x > 0], 0.97), 3); t.test(pmin(b, k), pmin(a, k))}", a=a, b=b)


@pytest.mark.parametrize("level", [0.5, 0.9])
def test_quantiles(values, level):
    def quantile(arm):
        reach = stats.norm.ppf(0.975) * np.sqrt(level * (1 - level) / len(arm))
        return gb.QuantileStatistic(len(arm), len(arm), level, *np.quantile(arm, [level, level - reach, level + reach]))

    ours = treatment(SUM | {"quantile": level}, list(map(event, values)))
    a, b = map(quantile, values)
    check_gbstats(ours, a, b, max(a.variance, b.variance))
    assert [ours["value"]] == close(r(f"quantile(b, {level})", b=values[1]))


@pytest.mark.parametrize("weights", [[99, 1], [50, 30, 20], [25] * 4, [10] * 10], ids=str)
def test_sample_ratio(random, weights):
    shares = np.array(weights) / 100
    sizes = random.multinomial(5_000, shares) + 20
    (result,) = analyze(request(SUM, [event(np.ones(size)) for size in sizes], weights))
    peers = [check_srm(sizes, weights), stats.chisquare(sizes, shares * sizes.sum()).pvalue]
    peers += r("chisq.test(x, p=p)$p.value", x=sizes, p=shares)
    assert [result["quality"]["sample_ratio_p_value"]] * 3 == close(peers)


@pytest.mark.parametrize("method", ["holm", "BH"])
def test_corrections(random, method):
    arms = [random.normal(10 + shift, 1, 2_000).round(3) for shift in (0, 0.1, 0.02, 0.12, 0.09, -0.13, 0.1, 0.08)]
    raw = [sequential_p_value(mean(arms[0]), mean(arm), np.var([arms[0], arm], ddof=1)) for arm in arms[1:]]
    (result,) = analyze(request(SUM, list(map(event, arms)), false_discovery_rate=method == "BH"))
    ours = [arm["p_value"] for arm in result["goal"][1:]]
    assert len(set(ours)) > 3 and ours == close(r(f"p.adjust(p, '{method}')", p=raw))
    assert method == "holm" or ours == close(list(stats.false_discovery_control(raw)))


@pytest.mark.parametrize("rate", [0.27, 0.135])
def test_power_beside_gbstats(random, rate):
    runs = [[random.random(1_000) < each for each in (0.2, rate)] for _ in range(300)]
    results = analyze(*(request(SHARE, [event(0, arm) for arm in run], planned_units=2_000) for run in runs))
    power = {"Bandera": np.mean([result["goal"][1]["finding"] in ("better", "worse") for result in results])}
    for kind in ("absolute", "relative"):
        config = SequentialConfig(difference_type=kind, sequential_tuning_parameter=2_000)
        power[kind] = np.mean([SequentialTwoSidedTTest(*map(proportion, run), config).p_value < 0.05 for run in runs])
    print(f"\nPower for 20 % to {rate:.1%}:", {name: f"{share:.1%}" for name, share in power.items()})
    assert power["Bandera"] == pytest.approx(power["absolute"], abs=0.02)
