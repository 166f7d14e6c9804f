import { type ComponentProps, useState } from 'react'
import { replicasInBothQuorums, type WriteAndReadQuorumPair } from '../../../experiments/quorum/quorumPair.ts'
import { SegmentedControl } from '../../../ui/controls/SegmentedControl.tsx'
import { QuorumPairFigure } from '../components/QuorumPairFigure.tsx'
import type { QuorumKind } from '../layout/stageLayout.ts'
import styles from './QuorumChooser.module.css'
import { toggleReplicaInQuorum } from './quorumChoice.ts'

const QUORUM_NAMES = { write: 'Write quorum', read: 'Read quorum' } as const

interface QuorumChooserProps extends ComponentProps<typeof QuorumPairFigure> {
  /** Undefined while the quorums cannot be chosen. The line of instruction then keeps its space. */
  onChoose: ((pair: WriteAndReadQuorumPair) => void) | undefined
}

/** The figure of a quorum pair, in which a click on a replica changes one of the quorums. */
export function QuorumChooser({ onChoose, ...figure }: QuorumChooserProps) {
  const { n, pair } = figure
  const [kind, setKind] = useState<QuorumKind>('read')
  const [clicks, setClicks] = useState<readonly number[]>([])
  const hasChoice = pair[kind].length < n
  const overlaps = replicasInBothQuorums(pair).length > 0
  const question = overlaps ? 'Can you avoid the overlap?' : 'Can you make the quorums overlap?'
  const toggle = (replica: number) => {
    setClicks([...clicks, replica].slice(-2 * n))
    onChoose?.({ ...pair, [kind]: toggleReplicaInQuorum(pair[kind], replica, n, clicks) })
  }
  return (
    <>
      <div className={styles.invitation} data-control data-invitation inert={onChoose === undefined}>
        <p>
          {hasChoice
            ? `${question} Click the replicas.`
            : `${kind === 'write' ? 'W' : 'R'} = N, so the ${kind} quorum contains every replica.`}
        </p>
        <SegmentedControl<QuorumKind> label="Quorum to choose" options={QUORUM_NAMES} value={kind} onChange={setKind} />
      </div>
      <QuorumPairFigure {...figure} choice={onChoose && hasChoice ? { kind, onToggle: toggle } : undefined} />
    </>
  )
}
