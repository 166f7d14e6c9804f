import { InvariantRow } from '../../ui/invariants/InvariantRow.tsx'
import { InvariantSummary } from '../../ui/invariants/InvariantSummary.tsx'
import type { Feature, InvariantListProps } from '../../ui/slots.tsx'
import { FinalVerdictHeader, FinalVerdictIcons } from './FinalVerdictIcons.tsx'
import { LineMutationMenu } from './LineMutationMenu.tsx'
import { ModelCheckButton } from './ModelCheckButton.tsx'
import { ModelCheckPanel } from './ModelCheckPanel.tsx'
import { useModelCheckStore } from './modelCheckStore.ts'
import { MODEL_CHECK_TRY_IT } from './tryItEntries.ts'
import { useFinalVerdictChanges } from './useFinalVerdictChanges.ts'

/** "Can this break?" searches for a violation of an invariant, and mutations show why a line of code is needed. */
export const modelCheckFeature: Feature = {
  InvariantList: CheckableInvariantList,
  ListingLineMenu: LineMutationMenu,
  tryIt: MODEL_CHECK_TRY_IT,
}

/** While the user model-checks an invariant, the list shows only that invariant and the result of the check. */
function CheckableInvariantList({ opened, rows }: InvariantListProps) {
  const checked = useModelCheckStore(({ target }) => target?.property)
  const changes = useFinalVerdictChanges(opened)
  const ends = checked === undefined ? changes : undefined
  // Invariants that the user's changes to the code affect come first.
  const sorted = rows
    .map((row, i) => ({ ...row, end: ends?.[i], failsWithChangedCode: ends?.[i]?.changed.holds === false }))
    .sort((a, b) => Number(b.end !== undefined) - Number(a.end !== undefined))
  const relevant = sorted.filter(({ isRelevant }) => isRelevant)
  const shown = checked === undefined ? relevant : sorted.filter(({ property }) => property.name === checked)
  return (
    <>
      <InvariantSummary rows={relevant} />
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
