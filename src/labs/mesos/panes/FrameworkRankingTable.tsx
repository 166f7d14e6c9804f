import { formatTotalResources } from '../../../narration/mesos/phrases.ts'
import { ALLOCATION_MODULES, type RankedFrameworkOrRole } from '../../../protocols/mesos/allocator/modules.ts'
import { formatAgentNamesInOffer } from '../../../protocols/mesos/messages.ts'
import type { AllocationModuleName } from '../../../protocols/mesos/scenario/config.ts'
import type { OfferAllocationDecision } from '../../../protocols/mesos/state.ts'
import { Table } from '../../../ui/table/Table.tsx'
import { buildFrameworkRankingRows } from '../model/decisionRows.ts'
import type { FrameworkStylesByName } from '../model/frameworkStyle.ts'
import { explainWhyFrameworkWasPicked, FRAMEWORK_SKIP_REASON_LABELS } from '../text.ts'
import styles from './FrameworkSharesPane.module.css'
import { FrameworkSwatch } from './FrameworkSwatch.tsx'

export interface FrameworkRankingTableProps {
  decision: OfferAllocationDecision
  allocator: AllocationModuleName
  identities: FrameworkStylesByName
}

/** Shows the ranking of all frameworks before an offer, best first, and explains why the master chose the receiver. */
export function FrameworkRankingTable({ decision, allocator, identities }: FrameworkRankingTableProps) {
  const { picked, parts, standings, passed } = decision
  const rows = buildFrameworkRankingRows(standings)
  const module = ALLOCATION_MODULES[allocator]
  const isWeighted = allocator !== 'priority' && rows.some(({ weight }) => weight !== 1)
  const formatRankValue = ({ figure, weight }: RankedFrameworkOrRole) =>
    isWeighted
      ? `${module.formatSortKey(figure * weight)}/${weight} = ${module.formatSortKey(figure)}`
      : module.formatSortKey(figure)
  return (
    <>
      <Table
        className={styles.table}
        alignRight="values"
        aria-label={`Why ${picked} received the offer`}
        titles={[
          'Before the offer',
          isWeighted ? `${module.title}/weight` : module.title,
          !isWeighted && 'weight',
          'agents offered',
        ]}
      >
        {rows.map((row) => {
          const { name, isRole, weight, allocations } = row
          const style = isRole ? undefined : identities.get(name)
          const skipReason = isRole ? undefined : passed.find(({ framework }) => framework === name)?.because
          return (
            <tr key={`${isRole} ${name}`} className={!isRole && name === picked ? styles.dominant : ''}>
              <th scope="row" title={name}>
                {style && <FrameworkSwatch style={style} />}
                {isRole ? `role ${name}` : name}
              </th>
              <td>{skipReason === undefined ? formatRankValue(row) : FRAMEWORK_SKIP_REASON_LABELS[skipReason]}</td>
              {!isWeighted && <td>{weight}</td>}
              <td>{allocations}</td>
            </tr>
          )
        })}
      </Table>
      <p className={styles.reason}>
        {rows.some(({ isRole }) => isRole) &&
          'Roles are compared first, then the frameworks in the chosen role. A role is a group of frameworks; the default role is *. '}
        {explainWhyFrameworkWasPicked(decision, allocator)} {picked} was offered {formatTotalResources(parts)} on{' '}
        {formatAgentNamesInOffer(parts)}.
      </p>
    </>
  )
}
