import { ArrowUpRight } from 'lucide-react'
import { useMemo } from 'react'
import type { Address } from '../../../../engine/kernel/role.ts'
import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import { captionForFrame } from '../../../../scene/caption.ts'
import { formatStepNumber } from '../../../../scene/stepNumber.ts'
import type { ScenarioSource } from '../../../../store/session/openRun.ts'
import { StaticNarration } from '../../../../ui/narration/Narration.tsx'
import { describeFirstLiveSuccessors } from '../../layout/bestSuccessors.ts'
import { chipStyleForRingNodeStatus } from '../../model/nodeText.ts'
import { formatRingCount, formatRingMembers } from '../../model/ringCycles.ts'
import { getRingNodeStatus } from '../../model/ringSnapshot.ts'
import styles from './VariantColumn.module.css'
import { VariantInvariantList } from './VariantInvariantList.tsx'
import { VariantRing } from './VariantRing.tsx'
import { getVariantInvariantStatuses, type VariantComparison, variantStepAt } from './variantComparison.ts'
import { CHORD_VARIANTS, describeChordVariant } from './variants.ts'
import { formatLinkToChordStep } from './variantsUrl.ts'

interface VariantColumnProps {
  comparison: VariantComparison
  /** The index of the variant. */
  index: number
  position: number
  /**
   * Where the scenario came from, such as its built-in name. Only the column that runs the unmodified scenario uses it
   * for its "Open in the lab" link.
   */
  source: ScenarioSource
  /** Whether this is the visible column on a narrow screen, which shows one column at a time. */
  chosen: boolean
  onGo: (position: number) => void
}

/** Shows one variant's ring, narration and invariants at a position of the shared timeline. */
export function VariantColumn({ comparison, index, position, source, chosen, onGo }: VariantColumnProps) {
  const { alignment, protocol, scenario } = comparison
  const column = comparison.columns[index]
  const variant = CHORD_VARIANTS[index]
  const cursor = variantStepAt(comparison, index, position)
  const frame = useMemo(() => column?.recording.frame(cursor), [column, cursor])
  if (column === undefined || variant === undefined || frame === undefined) return null

  const waits = alignment.isWaitingAt(index, position)
  const { bits, successors } = column.scenario.config
  // The scenario's summary was written for the variant that the scenario specifies. The other two columns show a
  // description of their variant instead.
  const isOriginalVariant = column.scenario === scenario
  const opening =
    isOriginalVariant && scenario.summary !== '' ? scenario.summary : describeChordVariant(variant.id, successors)
  const linkSource = isOriginalVariant ? source : { builtIn: undefined }
  const link = formatLinkToChordStep(column.scenario, linkSource, cursor, column.recording)
  const { length } = column.recording
  const toneOf = (node: Address) =>
    frame.status(node) === undefined ? 'plain' : chipStyleForRingNodeStatus(getRingNodeStatus(frame, node as DhtId))
  const fallbackText = describeFirstLiveSuccessors(frame)
  return (
    <section
      className={`${styles.column} ${waits ? styles.waiting : ''} ${chosen ? styles.chosen : ''}`}
      aria-labelledby={`variant-${variant.id}`}
      data-variant={variant.id}
      data-cursor={cursor}
      data-waits={waits || undefined}
    >
      <header className={styles.head}>
        <h2 id={`variant-${variant.id}`}>{variant.id}</h2>
        <span className={styles.source} data-aside>
          {variant.source}
        </span>
        <span className={styles.count}>
          {waits && <span className={styles.waits}>{cursor < length ? 'Waiting' : 'Finished'}</span>}
          <span data-aside>
            Step <b>{formatStepNumber(column.recording, cursor)}</b> of {formatStepNumber(column.recording, length)}
            {!column.recording.complete && ', truncated'}
          </span>
        </span>
        {column.notes.length > 0 && (
          <p className={styles.notes} data-aside data-adjustments>
            Changes made to run the scenario in this version: {column.notes.join('; ')}.
          </p>
        )}
      </header>
      <div className={styles.narration}>
        <StaticNarration sentence={captionForFrame(frame, protocol, opening)} toneOf={toneOf} />
      </div>
      <VariantRing
        frame={frame}
        bits={bits}
        label={[`${variant.id}: ${formatRingCount(frame)}`, fallbackText].filter(Boolean).join('; ')}
        faint={waits}
      />
      <footer className={styles.foot}>
        <p className={styles.rings}>
          <span
            className={styles.members}
            title={fallbackText || 'The rings formed by the pointers from each node to its first live successor'}
          >
            <b>{formatRingCount(frame)}</b> {formatRingMembers(frame)}
          </span>
          {link === undefined ? (
            <span className={styles.source} data-aside>
              This run is too large for a link.
            </span>
          ) : (
            <a
              className={styles.open}
              href={`#${link}`}
              aria-label={`Open the ${variant.id} version in the lab`}
              data-aside
            >
              Open in the lab
              <ArrowUpRight size={15} aria-hidden="true" />
            </a>
          )}
        </p>
        <VariantInvariantList
          statuses={getVariantInvariantStatuses(comparison, column, frame)}
          places={column.recording}
          onStep={(step) => onGo(alignment.positionOf(index, step))}
        />
      </footer>
    </section>
  )
}
