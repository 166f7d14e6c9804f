import type { InterleavingGroup, InterleavingSummary } from '../../../engine/explore/interleavings.ts'
import { formatThreadsOutcome } from '../../../protocols/threads/outcomeText.ts'
import type { OpenRun } from '../../../store/opened.ts'
import { useSession } from '../../../store/session.ts'
import { useView } from '../../../store/view.ts'
import { Button } from '../../../ui/Button.tsx'
import { turnsOf } from '../picture.ts'
import { takeOrder } from '../scheduling.ts'
import { OrderRow } from './OrderRow.tsx'
import styles from './Orders.module.css'
import { StateDots } from './StateDots.tsx'
import { MOST_STATES, useOrders } from './useOrders.ts'

const PERCENT = new Intl.NumberFormat('en', { style: 'percent', maximumSignificantDigits: 3 })

function amount(count: bigint): string {
  return count < 1e18 ? count.toLocaleString('en') : `about ${Number(count).toExponential(1).replace('e+', ' × 10^')}`
}

/** Lists all interleavings of the threads, grouped by result. */
export function Orders() {
  const opened = useSession((session) => session.opened)
  return opened?.scenario.lab === 'threads' && <Counted opened={opened} />
}

function Counted({ opened }: { opened: OpenRun }) {
  const { all, states } = useOrders(opened.scenario)
  const isTooLarge = states > MOST_STATES
  return (
    <section className={styles.orders} aria-label="All interleavings" aria-busy={all === undefined && !isTooLarge}>
      {all ? (
        <Results all={all} opened={opened} />
      ) : isTooLarge ? (
        <p>
          This program has more than {MOST_STATES.toLocaleString('en')} states. Use fewer threads or rounds, or open
          “Experiments”, which has a higher limit.
        </p>
      ) : (
        <p className={styles.head}>
          Counting interleavings: {states.toLocaleString('en')} states
          <Button onClick={() => useView.getState().setLayer('orders', false)}>Stop</Button>
        </p>
      )}
    </section>
  )
}

function Results({
  all,
  opened: { scenario, recording, frame, cursor },
}: {
  all: InterleavingSummary
  opened: OpenRun
}) {
  const turns = turnsOf(recording.steps)
  const taken = turns.filter(({ step }) => step <= cursor).map(({ name }) => name)
  const whole = frame.revealsFuture ? turns.map(({ name }) => name).join() : undefined
  return (
    <>
      <h2>
        {all.count === undefined ? 'Infinitely many interleavings' : `All ${amount(all.count)} interleavings`}
        <small>
          {all.count === undefined
            ? `${all.results.length === 0 ? 'all' : 'some'} loop forever (livelock)`
            : all.results.some(({ isWrong }) => isWrong)
              ? ''
              : 'all are correct'}
        </small>
      </h2>
      {all.results.map((result) => (
        <div key={result.words} data-result={result.words}>
          <Head result={result} isListed={all.isListed} />
          {all.isListed && (
            <div className={styles.rows}>
              {result.orders.map((order) => (
                <OrderRow
                  key={order.join()}
                  scenario={scenario}
                  order={order}
                  taken={taken}
                  isShown={order.join() === whole}
                />
              ))}
            </div>
          )}
        </div>
      ))}
      {!all.isListed && all.count !== undefined && all.results.length > 1 && (
        <p>With a random scheduler, some interleavings are more likely than others.</p>
      )}
      {!all.isListed && <StateDots all={all} />}
    </>
  )
}

function Head({
  result: { words: code, isWrong, count, chance = 0, orders },
  isListed,
}: {
  result: InterleavingGroup
  isListed: boolean
}) {
  const words = formatThreadsOutcome(code)
  return (
    <div className={styles.head}>
      <p className={isListed ? '' : styles.stacked}>
        <b className={isWrong ? styles.wrong : ''}>
          {isWrong ? '✕' : '✓'} {words}
        </b>{' '}
        {count !== undefined && (
          <span title="This probability assumes that every ready thread has the same chance to run next">
            in {amount(count)} {count === 1n ? 'interleaving' : 'interleavings'}
            {!isListed && `; probability\u00a0${PERCENT.format(chance)}`}
          </span>
        )}
      </p>
      {!isListed && (
        <Button
          data-control
          aria-label={`Show an interleaving with this result: ${words}`}
          onClick={() => takeOrder(orders[0] ?? [])}
        >
          Show example
        </Button>
      )}
    </div>
  )
}
