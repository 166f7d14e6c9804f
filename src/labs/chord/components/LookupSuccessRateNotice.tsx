import { formatWithSeparators } from '../../../engine/text/plural.ts'
import {
  type ChordLookupStatistics,
  formatLookupSuccessRate,
} from '../../../protocols/chord/checks/lookupStatistics.ts'
import type { ChordScenario } from '../../../protocols/chord/config.ts'
import { type ChordSettings, chordSettingsOf } from '../../../protocols/chord/settings.ts'
import { usePermissions } from '../../../ui/page/usePermissions.ts'
import { getLookupStatistics } from '../model/lookupStatistics.ts'
import { formatRingCount, formatRingMembers, hasChordRingGap } from '../model/ringCycles.ts'
import { countNodesWithStatus } from '../model/ringSnapshot.ts'
import type { ChordFrame } from '../typedRun.ts'
import styles from './LookupSuccessRateNotice.module.css'

/** The largest fraction of failed nodes that the experiment accepts. */
const MAX_FAILED_FRACTION = 0.95

interface LookupSuccessRateNoticeProps {
  frame: ChordFrame
  scenario: ChordScenario
  /** Whether the nodes fail to form exactly one ring. The notice then lists the rings that they form. */
  broken?: boolean
}

/** Shows how many nodes are down and what percentage of lookups still reach the correct node (CS162 slide 30). */
export function LookupSuccessRateNotice({ frame, scenario, broken = false }: LookupSuccessRateNoticeProps) {
  const { canInspect } = usePermissions()
  const down = countNodesWithStatus(frame, 'crashed')
  if (down === 0) return null
  const reach = getLookupStatistics(frame, scenario)
  const members = frame.addresses.length - countNodesWithStatus(frame, 'stopped')
  const found = reach?.found ?? 0
  const settings = chordSettingsOf(scenario)
  const hasGap = broken && hasChordRingGap(frame)
  const isRingBypassed = hasGap && found === 1
  return (
    <p className={styles.note} data-found={found.toFixed(4)} data-down={`${down}/${members}`}>
      <span>
        {formatWithSeparators(down)} of {formatWithSeparators(members)} nodes down
        {broken ? (
          <>
            : <b className={styles.broken}>{hasGap ? 'the ring is broken' : formatRingCount(frame)}</b>{' '}
            <span className={styles.members}>{formatRingMembers(frame)}</span>
          </>
        ) : (
          canInspect && (
            <span>
              {'; '}
              <a
                href={experimentUrl(scenario, members, down)}
                title="Open an experiment that measures lookups in many rings with crashed nodes, using finger tables and timeouts"
              >
                run the experiment
              </a>
            </span>
          )
        )}
      </span>
      {reach && (
        <span title={`${describeHowLookupsWereSampled(reach)} (${describeChordRoutingSettings(settings)})`}>
          {!reach.complete && 'About '}
          <b>{formatLookupSuccessRate(found)}</b> of lookups would {isRingBypassed && 'still '}reach the owner
          {isRingBypassed && ', because fingers lead past the gap'}
        </span>
      )}
    </p>
  )
}

type RoutingSettings = Pick<ChordSettings, 'routing' | 'successors' | 'waits'>

/** Describes the settings that affect the success rate, such as "successors only, successor list of 1, no timeouts". */
export function describeChordRoutingSettings({ routing, successors, waits }: RoutingSettings): string {
  const routingText = routing === 'finger' ? 'finger tables' : 'successors only'
  return `${routingText}, successor list of ${successors}, ${waits ? 'with timeouts' : 'no timeouts'}`
}

/** Returns the URL of the failure experiment with the same ring size and fraction of failed nodes. */
function experimentUrl(scenario: ChordScenario, nodes: number, down: number): string {
  const { successors } = scenario.config
  const query = new URLSearchParams({
    nodes: String(Math.max(2, nodes)),
    successors: String(successors),
    failed: String(Math.min(MAX_FAILED_FRACTION, Math.round((1000 * down) / nodes) / 1000)),
  })
  return `#/chord/experiments/failures/${query}`
}

/** Says whether the success rate comes from all possible lookups or from a sample. */
export function describeHowLookupsWereSampled(reach: Pick<ChordLookupStatistics, 'complete'> | undefined): string {
  return reach?.complete
    ? 'Measured by simulating a lookup of every key from every live node'
    : 'Measured by simulating a sample of lookups from the live nodes'
}
