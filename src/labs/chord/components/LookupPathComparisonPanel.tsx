import type { ChordScenario } from '../../../protocols/chord/config.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { NodeChip } from '../../../ui/narration/NodeChip.tsx'
import { useNotation } from '../../../ui/narration/useNotation.ts'
import type { VisibleLookupPaths } from '../model/lookupComparison.ts'
import {
  type ChordLookupProgress,
  formatLookupProgress,
  getLookupLineStyle,
  type SameKeyLookupPair,
} from '../model/lookupComparison.ts'
import { countNodesWithStatus } from '../model/ringSnapshot.ts'
import type { ChordFrame } from '../typedRun.ts'
import styles from './LookupPathComparisonPanel.module.css'
import { MeanHopsPlot } from './MeanHopsPlot.tsx'
import { useVisibleLookupPaths } from './useVisibleLookupPaths.ts'

/** The number of nodes shown at the start and at the end of a long path. */
const HEAD_NODES = 5
const TAIL_NODES = 2

interface LookupComparisonPanelProps {
  comparison: SameKeyLookupPair
  frame: ChordFrame
  scenario: ChordScenario
}

/**
 * Compares lookups of one key from one node: their paths, their hop counts, and the mean hop count for a ring of this
 * size.
 */
export function LookupPathComparisonPanel({ comparison, frame, scenario }: LookupComparisonPanelProps) {
  const { lookups, from, key } = comparison
  const { write, formatNode } = useNotation()
  const { mode } = scenario.config
  return (
    <section className={styles.panel} aria-label={write(`Lookups of key ${key} from node ${from}`)}>
      <div className={styles.paths}>
        {lookups.length === 2 && <PathSwitch lookups={lookups} />}
        {lookups.map((lookup) => (
          <div
            key={lookup.operation}
            className={styles.lookup}
            data-lookup={lookup.routing}
            data-hops={lookup.hops}
            data-state={lookup.state}
          >
            <p className={lookup.wrong ? styles.wrong : styles[getLookupLineStyle(comparison, lookup)]}>
              <svg className={styles.line} viewBox="0 0 22 8" aria-hidden="true">
                <path className={styles[getLookupLineStyle(comparison, lookup)]} d="M0 4H22" />
              </svg>
              {write(formatLookupProgress(lookup))}
            </p>
            <LookupPath path={lookup.path} />
          </div>
        ))}
        {mode === 'iterative' && (
          <p className={styles.mode} data-iterative={from}>
            Iterative lookup: node {formatNode(from)} itself contacts each node on the path.
          </p>
        )}
      </div>
      {/* The mean of intact rings does not explain a lookup that has met a crash. */}
      {countNodesWithStatus(frame, 'crashed') === 0 && <MeanHopsPlot frame={frame} scenario={scenario} />}
    </section>
  )
}

function PathSwitch({ lookups }: { lookups: readonly ChordLookupProgress[] }) {
  const [shown, show] = useVisibleLookupPaths()
  const differ = lookups[0]?.routing !== lookups[1]?.routing
  const options: readonly (readonly [VisibleLookupPaths, string])[] = [
    ['first', differ ? 'Fingers' : 'First'],
    ['second', differ ? 'Successors' : 'Second'],
    ['both', 'Both'],
  ]
  return (
    <div className={styles.switch} role="group" aria-label="Lookup paths to show">
      {options.map(([value, text]) => (
        <button
          key={value}
          type="button"
          data-shown-paths={value}
          aria-pressed={shown === value}
          onClick={() => show(value)}
        >
          {text}
        </button>
      ))}
    </div>
  )
}

/** Lists the nodes on a lookup's path. The middle of a long path is left out. */
function LookupPath({ path }: { path: readonly DhtId[] }) {
  const { formatNode } = useNotation()
  const isTruncated = path.length > HEAD_NODES + TAIL_NODES + 1
  const first = isTruncated ? path.slice(0, HEAD_NODES) : path
  const last = isTruncated ? path.slice(-TAIL_NODES) : []
  // A path may visit a node twice, so the React key is the index instead of the node's identifier.
  const renderNode = (id: DhtId, index: number) => (
    <li key={index}>
      <NodeChip address={id} tone={index === 0 ? 'plain' : 'faint'} />
    </li>
  )
  return (
    <ol className={styles.route} aria-label={path.map(formatNode).join(', ')}>
      {first.map(renderNode)}
      {isTruncated && <li className={styles.more}>{path.length - HEAD_NODES - TAIL_NODES} more</li>}
      {last.map((id, i) => renderNode(id, path.length - TAIL_NODES + i))}
    </ol>
  )
}
