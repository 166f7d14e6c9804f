import type { Frame } from '../../../engine/record/frame.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { Reach } from '../../../protocols/chord/reach.ts'
import { type ChordSettings, settingsOf } from '../../../protocols/chord/settings.ts'
import { reachAt } from '../picture/reach.ts'
import { ringMembers, ringsWords } from '../picture/rings.ts'
import styles from './Survivors.module.css'

/** The experiment takes no greater share. */
const MOST_FAILED = 0.95

/** How many nodes are down, and what part of all lookups still ends at the right node (CS162 slide 30). */
export function Survivors({
  frame,
  scenario,
  broken = false,
}: {
  frame: Frame<unknown>
  scenario: Scenario
  /** Whether the nodes do not form one ring: then it says what they form. */
  broken?: boolean
}) {
  const down = frame.addresses.filter((address) => frame.status(address) === 'crashed').length
  return down === 0 ? null : <Share frame={frame} scenario={scenario} down={down} broken={broken} />
}

function Share({
  frame,
  scenario,
  down,
  broken,
}: {
  frame: Frame<unknown>
  scenario: Scenario
  down: number
  broken: boolean
}) {
  const reach = reachAt(frame, scenario)
  const members = frame.addresses.filter((address) => frame.status(address) !== 'stopped').length
  const found = reach?.found ?? 0
  const settings = settingsOf(scenario)
  return (
    <p className={styles.note} data-found={found.toFixed(4)} data-down={`${down}/${members}`}>
      <span>
        {down.toLocaleString('en')} of {members.toLocaleString('en')} nodes down
        {broken ? (
          <>
            : <b className={styles.broken}>{ringsWords(frame)}</b> {ringMembers(frame)}
          </>
        ) : (
          <>
            {'; '}
            <a
              href={experimentAddress(scenario, members, down)}
              title="Open an experiment that measures lookups in many rings with crashed nodes, using finger tables and timeouts"
            >
              run the experiment
            </a>
          </>
        )}
      </span>
      <span title={`${wayText(reach)} (${howWords(settings)})`}>
        <b>{shareText(found)}</b> of lookups would reach the owner
      </span>
    </p>
  )
}

type How = Pick<ChordSettings, 'routing' | 'successors' | 'waits'>

/** "successors only, successor list of 1, no timeouts": what the share depends on. */
export function howWords({ routing, successors, waits }: How): string {
  const by = routing === 'finger' ? 'finger tables' : 'successors only'
  return `${by}, successor list of ${successors}, ${waits ? 'with timeouts' : 'no timeouts'}`
}

/** The experiment about such failures: rings of as many nodes, of which as many fail. */
function experimentAddress(scenario: Scenario, nodes: number, down: number): string {
  const { successors } = scenario.config as ChordConfig
  const query = new URLSearchParams({
    nodes: String(Math.max(2, nodes)),
    successors: String(successors),
    failed: String(Math.min(MOST_FAILED, Math.round((1000 * down) / nodes) / 1000)),
  })
  return `#/chord/experiments/failures/${query}`
}

/** How the share was found. */
export function wayText(reach: Pick<Reach, 'complete'> | undefined): string {
  return reach?.complete
    ? 'Measured by simulating a lookup of every key from every live node'
    : 'Measured by simulating a sample of lookups from the live nodes'
}

/** "100 %", "97.3 %": only what is whole is called 100 or 0. */
export function shareText(share: number): string {
  if (share === 1) return '100%'
  const percent = Math.min(99.9, Math.max(share === 0 ? 0 : 0.1, 100 * share))
  return `${percent.toFixed(1)}%`
}
