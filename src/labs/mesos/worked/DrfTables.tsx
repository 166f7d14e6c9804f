import type { ReactElement } from 'react'
import { formatCount } from '../../../engine/text/plural.ts'
import {
  type DrfSolution,
  dominantResourcesOf,
  getDrfShareOfFramework,
  hasNonDefaultDrfWeights,
} from '../../../problems/mesos/drfRounds.ts'
import { explainChoiceInDrfRound, formatDrfShare } from '../../../problems/mesos/drfText.ts'
import type { DrfTables } from '../../../problems/mesos/drfWorkedSolution.ts'
import { formatResourcesWithoutBrackets, RESOURCE_LABELS, resourceAmount } from '../../../protocols/mesos/resources.ts'
import { ExerciseSection } from '../../../ui/exercise/ExerciseSection.tsx'
import { Table } from '../../../ui/table/Table.tsx'
import type { WorkedTablesProps } from '../../lab.ts'
import styles from './DrfTables.module.css'

export function WorkedDrfTables({ tables }: WorkedTablesProps<DrfTables>): ReactElement {
  return (
    <>
      <DrfFinalAllocationTable {...tables} />
      {tables.solution.rounds.length > 0 && <DrfRoundsTable solution={tables.solution} />}
    </>
  )
}

function DrfFinalAllocationTable({ exercise, solution }: DrfTables) {
  const { capacity, frameworks } = exercise
  const { final, rounds, isComplete } = solution
  const isWeighted = hasNonDefaultDrfWeights(final)
  return (
    <ExerciseSection
      title={isComplete ? 'Final allocation' : `Allocation after ${rounds.length} rounds`}
      subtitle={`${formatResourcesWithoutBrackets(final.free)} left${isComplete ? ', which is too little for any task' : ''}`}
      explanation={
        <>
          A framework’s <b>dominant share</b> is the largest fraction that it holds of any resource.
          {isWeighted && ' Its weighted share is its dominant share divided by its weight.'}
          {!isComplete && ' More tasks would fit. Enter a smaller cluster or larger tasks to see the final allocation.'}
        </>
      }
    >
      <Table
        className={styles.table}
        titles={[
          'Framework',
          'Tasks',
          'Resources',
          'Dominant resource',
          'Dominant share',
          isWeighted && 'Weighted share',
        ]}
      >
        {frameworks.map(({ name, demand }) => {
          const { allocations, allocated, dominant, figure } = getDrfShareOfFramework(final, name)
          // Compute the dominant resource from one task's demand, because the framework may have no allocation at all.
          const resources = dominantResourcesOf(demand, capacity)
          const [resource = 'cpus'] = resources
          return (
            <tr key={name} data-framework={name}>
              <th scope="row">{name}</th>
              <td data-field="tasks">
                <b>{allocations}</b>
              </td>
              <td>{formatResourcesWithoutBrackets(allocated)}</td>
              <td>{resources.map((kind) => RESOURCE_LABELS[kind]).join(' and ')}</td>
              <td>
                {resourceAmount(allocated, resource)}/{resourceAmount(capacity, resource)} = {formatDrfShare(dominant)}
              </td>
              {isWeighted && <td>{formatDrfShare(figure)}</td>}
            </tr>
          )
        })}
      </Table>
    </ExerciseSection>
  )
}

function DrfRoundsTable({ solution: { rounds, final } }: { solution: DrfSolution }) {
  const measure = hasNonDefaultDrfWeights(final) ? 'weighted share' : 'dominant share'
  const firstSkip = rounds.findIndex(({ skipped }) => skipped.length > 0)
  return (
    <ExerciseSection
      title="Round by round"
      subtitle={`with each framework’s ${measure} after the round`}
      explanation={
        <>
          <b>In each round, the framework with the lowest {measure} launches one task.</b> As in Mesos, a tie goes to
          the framework with fewer tasks, and then to the first name in alphabetical order.
          {firstSkip >= 0 &&
            ` Mesos skips a framework whose task does not fit. The algorithm in the DRF paper stops instead, here after ${formatCount(firstSkip, 'round')}.`}
        </>
      }
    >
      <Table
        className={styles.table}
        titles={[
          'Round',
          'Task for',
          ...final.shares.map(({ framework }) => framework),
          { title: 'Resources left', className: styles.wideOnly },
          'Reason (shares before the round)',
        ]}
      >
        {rounds.map((round, index) => (
          <tr key={index} data-round={index + 1}>
            <th scope="row">{index + 1}</th>
            <td data-field="picked">
              <b>{round.picked}</b>
            </td>
            {round.after.shares.map(({ framework, dominant, weight, figure }) => (
              <td key={framework}>
                <span className={framework === round.picked ? styles.changed : undefined}>
                  {weight !== 1 && framework === round.picked && `${formatDrfShare(dominant)} ÷ ${weight} = `}
                  {formatDrfShare(figure)}
                </span>
              </td>
            ))}
            <td className={styles.wideOnly}>{formatResourcesWithoutBrackets(round.after.free)}</td>
            <td className={styles.reason}>{explainChoiceInDrfRound(round)}</td>
          </tr>
        ))}
      </Table>
    </ExerciseSection>
  )
}
