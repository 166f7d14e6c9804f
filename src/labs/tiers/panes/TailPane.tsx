import { wilsonInterval95 } from '../../../experiments/statistics.ts'
import { slowRequestProbability, type TiersLoadTestStats } from '../../../experiments/tiers/crowd.ts'
import { formatOneInN } from '../../../protocols/tiers/parameters.ts'
import { SLOW_REPLY_ms } from '../../../protocols/tiers/times.ts'
import { formatChartNumber } from '../../../ui/chart/picture.ts'
import { DataTable } from '../../../ui/TwinTable.tsx'
import { publishedCrowds } from '../crowd/asked.ts'
import { useCrowds } from '../crowd/crowds.ts'
import { percentText } from '../picture/words.ts'
import { Row } from '../Row.tsx'
import { useCloud } from '../useCloud.ts'
import { Playing } from './Playing.tsx'
import styles from './panes.module.css'

/** Compares the predicted and measured fraction of slow requests, for this scenario and the two published examples. */
export function TailPane() {
  const cloud = useCloud()
  const { own, published } = useCrowds()
  if (cloud === undefined) return null
  const examples = publishedCrowds(cloud.scenario.seed)
  const tallies = [own.tallies[0], ...published.tallies]
  const { hits = 1, misses = 0 } = own.tallies[0] ?? {}
  const missed = misses / (hits + misses)
  return (
    <section className={styles.pane} aria-label="Tail latency">
      <DataTable
        caption={`Requests that take ≥ ${SLOW_REPLY_ms} ms, without hedging`}
        titles={['k', 'p', 'Predicted', 'Measured']}
      >
        {[cloud, ...examples].map(({ config }, i) => (
          <Row
            key={i}
            cells={[
              `${formatChartNumber(config.fanOut)}${i === 0 ? ' (this run)' : ''}`,
              formatOneInN(config.slow),
              percentText(slowRequestProbability(config)),
              measured(tallies[i]),
            ]}
          />
        ))}
      </DataTable>
      <p>
        {missed > 0
          ? `Each of k replies is slow with probability p. The prediction 1 − (1 − p)^k ignores cache misses (here ${percentText(missed)} of the reads).`
          : 'Each of k replies is slow with probability p. The prediction 1 − (1 − p)^k ignores crashes and cache misses.'}
      </p>
      <Playing whose="published" crowds={examples} label="Measure k = 100 and 2,000" />
    </section>
  )
}

function measured(tally: TiersLoadTestStats | undefined): string {
  if (!tally?.answered) return '–'
  const [low, high] = wilsonInterval95(tally.slow, tally.answered)
  return `${((100 * tally.slow) / tally.answered).toFixed(1)} ± ${percentText((high - low) / 2)}`
}
