import { createOnDemandPanel } from '../../ui/hooks/loadOnDemand.tsx'
import { InvariantAlert } from '../../ui/invariants/InvariantAlert.tsx'
import { InvariantRow, putFailingInvariantsFirst } from '../../ui/invariants/InvariantRow.tsx'
import { InvariantStatusIcon } from '../../ui/invariants/InvariantStatusIcon.tsx'
import type { FeaturePropsBySlotName, InvariantListProps, RunPageFeature } from '../../ui/slots.tsx'
import styles from './FinalVerdictIcons.module.css'
import { ModelCheckButton } from './ModelCheckButton.tsx'
import { getCounterexampleFromReport, useModelCheckStore } from './modelCheckStore.ts'
import { PseudocodeMutationMenu } from './PseudocodeMutationMenu.tsx'
import { TRY_IT_ENTRIES_FOR_MODEL_CHECKER } from './tryItEntries.ts'
import type { VerdictChangedByCodeEdit } from './useVerdictsChangedByMutation.ts'
import { useVerdictsChangedByMutation } from './useVerdictsChangedByMutation.ts'

const ModelCheckPanel = createOnDemandPanel(
  'the model checker',
  async () => (await import('./ModelCheckPanel.tsx')).ModelCheckPanel,
)

/**
 * Adds two tools to the run page. "Can this break?" searches for a violation of an invariant. A menu disables or
 * replaces a line of pseudocode, to show why the line is needed.
 */
export const modelCheckFeature: RunPageFeature = {
  InvariantList: CheckableInvariantList,
  SidebarAlert: AlertWithChangedVerdicts,
  ListingLineMenu: PseudocodeMutationMenu,
  tryIt: TRY_IT_ENTRIES_FOR_MODEL_CHECKER,
}

function AlertWithChangedVerdicts({ opened, rows }: FeaturePropsBySlotName['SidebarAlert']) {
  const ends = useVerdictsChangedByMutation(opened)
  const failing = rows.filter(({ isRelevant }, i) => isRelevant && ends?.[i]?.changed.holds === false)
  return <InvariantAlert rows={rows} failingWithChangedCode={failing} />
}

/** While the user model-checks an invariant, the list shows only that invariant and the result of the check. */
function CheckableInvariantList({ opened, rows }: InvariantListProps) {
  const checked = useModelCheckStore(({ target }) => target?.property)
  const showsAll = useModelCheckStore(({ target, report }) => target?.checksAll && !getCounterexampleFromReport(report))
  const changes = useVerdictsChangedByMutation(opened)
  const ends = checked === undefined ? changes : undefined
  // List an invariant first if the user's code changes affect its verdict.
  const sorted = rows
    .map((row, i) => ({ ...row, end: ends?.[i] }))
    .sort((a, b) => Number(b.end !== undefined) - Number(a.end !== undefined))
  const relevant = putFailingInvariantsFirst(sorted.filter(({ isRelevant }) => isRelevant))
  const shown =
    checked === undefined || showsAll ? relevant : sorted.filter(({ property }) => property.name === checked)
  return (
    <>
      {ends && <FinalVerdictHeader isSame={shown.every(({ end }) => end === undefined)} />}
      {shown.map(({ end, ...row }) => (
        <InvariantRow
          key={row.property.name}
          {...row}
          opened={opened}
          statusContent={end && <FinalVerdictIcons end={end} />}
        >
          <ModelCheckButton property={row.property} />
        </InvariantRow>
      ))}
      {checked !== undefined && <ModelCheckPanel />}
    </>
  )
}

/** The column headings for `FinalVerdictIcons`, or a note that the code change affects no invariant. */
function FinalVerdictHeader({ isSame }: { isSame: boolean }) {
  if (isSame)
    return (
      <p className={styles.head}>
        At the end of this run, every invariant has the same status with and without your code change.
      </p>
    )
  return (
    <p className={styles.head}>
      At the end of the run
      <span className={styles.marks}>
        <span>Original</span>
        <span>Modified</span>
      </span>
    </p>
  )
}

/** Shows whether a property holds at the end of the run, with the original code and with the modified code. */
function FinalVerdictIcons({ end }: { end: VerdictChangedByCodeEdit }) {
  return (
    <span className={styles.marks}>
      {(['written', 'changed'] as const).map((code) => {
        const label = code === 'written' ? 'Original code' : 'Modified code'
        const { holds, where = [] } = end[code]
        return (
          <span key={code} className={holds ? '' : styles.broken} data-end={`${code} ${holds}`}>
            <span className="visually-hidden">
              {label}: {holds ? 'holds' : 'does not hold'}{' '}
            </span>
            <span className={styles.where}>{where.slice(0, 3).join(', ')}</span>
            <InvariantStatusIcon state={holds ? 'holds' : 'violated'} />
          </span>
        )
      })}
    </span>
  )
}
