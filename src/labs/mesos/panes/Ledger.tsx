import { ALLOCATION_MODULES, type AllocationCandidate } from '../../../protocols/mesos/allocator/modules.ts'
import type { AllocatorName } from '../../../protocols/mesos/config.ts'
import { formatAgentList } from '../../../protocols/mesos/messages.ts'
import { formatResources, sumResources } from '../../../protocols/mesos/resources.ts'
import type { AllocationDecision } from '../../../protocols/mesos/state.ts'
import { fillOf, type Identity } from '../identity.ts'
import { withRoles } from '../picture/ledgerRows.ts'
import { PASSED, reasonWords } from '../words.ts'
import styles from './SharesPane.module.css'

/** Shows the ranking of all frameworks before an offer, best first, and explains why the master chose the receiver. */
export function Ledger({
  decision,
  allocator,
  identities,
}: {
  decision: AllocationDecision
  allocator: AllocatorName
  identities: ReadonlyMap<string, Identity>
}) {
  const { picked, parts, standings, passed } = decision
  const rows = withRoles(standings)
  const module = ALLOCATION_MODULES[allocator]
  const isWeighed = allocator !== 'priority' && rows.some(({ weight }) => weight !== 1)
  const figureOf = ({ figure, weight }: AllocationCandidate) =>
    isWeighed
      ? `${module.formatSortKey(figure * weight)}/${weight} = ${module.formatSortKey(figure)}`
      : module.formatSortKey(figure)
  return (
    <>
      <table className={styles.table} aria-label={`Why ${picked} received the offer`}>
        <thead>
          <tr>
            <th scope="col">Before the offer</th>
            <th scope="col">
              {module.title}
              {isWeighed && '/weight'}
            </th>
            {!isWeighed && <th scope="col">weight</th>}
            <th scope="col">agents offered</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => {
            const { name, isRole, weight, allocations } = row
            const identity = isRole ? undefined : identities.get(name)
            const because = isRole ? undefined : passed.find(({ framework }) => framework === name)?.because
            return (
              <tr key={`${isRole} ${name}`} className={!isRole && name === picked ? styles.dominant : ''}>
                <th scope="row" title={name}>
                  {identity && (
                    <svg className={styles.swatch} aria-hidden="true">
                      <rect width="100%" height="100%" fill={fillOf(identity)} />
                    </svg>
                  )}
                  {isRole ? `role ${name}` : name}
                </th>
                <td>{because === undefined ? figureOf(row) : PASSED[because]}</td>
                {!isWeighed && <td>{weight}</td>}
                <td>{allocations}</td>
              </tr>
            )
          })}
        </tbody>
      </table>
      <p className={styles.reason}>
        {rows.some(({ isRole }) => isRole) &&
          'Roles are compared first, then the frameworks in the chosen role. A role is a group of frameworks; the default role is *. '}
        {reasonWords(decision, allocator)} {picked} was offered {formatResources(sumResources(parts))} on{' '}
        {formatAgentList(parts)}.
      </p>
    </>
  )
}
