import type { PhraseTable } from '../../engine/text/phraseTable.ts'
import type { MetricValueFromPaper } from '../experiment.ts'

export const STALENESS_METRIC_DESCRIPTIONS: PhraseTable = {
  freshAt0: 'Fraction of reads that are fresh if they start as soon as the write returns.',
  exactFreshAt0: 'Exact probability that a read is fresh if it starts as soon as the write returns.',
  t99_ms: 'Time after a write until 99% of reads are fresh.',
  t999_ms: 'Time after a write until 99.9% of reads are fresh.',
  read50_ms: 'Median read latency.',
  read99_ms: '99th percentile read latency.',
  read999_ms: '99.9th percentile read latency.',
  write50_ms: 'Median write latency.',
  write99_ms: '99th percentile write latency.',
  write999_ms: '99.9th percentile write latency.',
}

/**
 * Returns the parameter values for a result of Bailis et al. 2012, who use N = 3 replicas and a read quorum of R = 1.
 */
const paperSettings = (fit: string, w: number) => ({ n: 3, w, r: 1, fit })
const fresh = (fit: string, value: number): MetricValueFromPaper => ({
  figure: 'freshAt0',
  value,
  source: 'Bailis et al. 2012, section 5',
  when: paperSettings(fit, 1),
})
/**
 * Explains why the paper's times are lower than ours. The authors' simulator tries increasing times t, with new random
 * trials for each, and stops at the first t where 99.9% of the reads are fresh. A lucky sample makes it stop too early.
 * For the DISK delays, it finds 45 ms with 50,000 trials per t, but the true value is 52 ms.
 */
const LOW_ESTIMATE_NOTE =
  'the paper’s estimate is too low: its simulator tries longer and longer times t, and a lucky random sample can make it stop too early'
const timeUntilFresh = (fit: string, w: number, value: number): MetricValueFromPaper => ({
  figure: 't999_ms',
  value,
  source: 'Bailis et al. 2012, table 4',
  when: paperSettings(fit, w),
  note: LOW_ESTIMATE_NOTE,
})

/** The paper's results for the delays of production systems. */
export const PUBLISHED_STALENESS_METRICS: readonly MetricValueFromPaper[] = [
  fresh('SSD', 0.974),
  fresh('DISK', 0.439),
  fresh('YMMR', 0.893),
  fresh('WAN', 0.33),
  timeUntilFresh('SSD', 1, 1.85),
  timeUntilFresh('SSD', 2, 1.79),
  timeUntilFresh('DISK', 1, 45.5),
  timeUntilFresh('DISK', 2, 43.3),
  timeUntilFresh('YMMR', 1, 1364),
  timeUntilFresh('YMMR', 2, 1352),
]
