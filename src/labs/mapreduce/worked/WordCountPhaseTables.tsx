import { greatest, range } from 'd3-array'
import { type ReactElement, useState } from 'react'
import { formatCount } from '../../../engine/text/plural.ts'
import { describeKeyRange } from '../../../problems/mapreduce/shuffleTask.ts'
import type { WordCountAnswer } from '../../../problems/mapreduce/wordCountRun.ts'
import { formatReducerLetterRange, HASH_FUNCTION_NAMES } from '../../../protocols/mapreduce/data/partitioners.ts'
import { useLectureTask } from '../../../store/presentedStop.ts'
import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import { ExerciseSection } from '../../../ui/exercise/ExerciseSection.tsx'
import { usePermissions } from '../../../ui/page/usePermissions.ts'
import { Table } from '../../../ui/table/Table.tsx'
import type { WorkedTablesProps } from '../../lab.ts'
import styles from './WordCountPhaseTables.module.css'

interface WordFollowing {
  readonly followed: string | undefined
  onFollow(word: string): void
}

interface ListCellProps extends WordFollowing {
  readonly title: string
  readonly field: string
  /** Pairs, or words with their grouped values. */
  readonly items: readonly (readonly [word: string, value: number | readonly number[]])[]
}

/** A cell with a wrapping list. On a phone the cells are stacked, so each repeats its column's title. */
function ListCell({ title, field, items, followed, onFollow }: ListCellProps) {
  return (
    <td data-title={title} data-field={field}>
      <div className={styles.list}>
        {items.length === 0 && <i>empty</i>}
        {items.map(([word, value], i) => (
          // biome-ignore lint/a11y: the click is a shortcut for the page's dropdown, which works with a keyboard
          <span key={i} translate="no" data-followed={word === followed} onClick={() => onFollow(word)}>
            {typeof value === 'number' && '('}
            <bdi>{word}</bdi>
            {typeof value === 'number' ? `, ${value})` : ` → [${value.join(', ')}]`}
          </span>
        ))}
      </div>
    </td>
  )
}

/** The pairs after each phase of the job: map output, partitions, grouped lists and output. */
export function WordCountPhaseTables({ tables: answer }: WorkedTablesProps<WordCountAnswer>): ReactElement {
  const { reducers, combiner, partitioner = 'hash', boundaries, text } = answer.job
  const noun = text ? 'word' : 'key'
  const [chosenWord, onFollow] = useState<string>()
  const counts = answer.reduces.flatMap(({ output }) => output)
  const [followed] = counts.find(([word]) => word === chosenWord) ?? greatest(counts, ([, count]) => count) ?? []
  const following = { followed, onFollow }
  const { emitted, shuffled } = answer.totals
  // A task needs the space of the rules for its own text and the output. So does a chapter, which has taught the rules.
  const isTask = useLectureTask() !== undefined
  const hasRules = usePermissions().canExplore && !isTask
  const rangeOf = (reducer: number) =>
    boundaries ? describeKeyRange(boundaries, reducer) : formatReducerLetterRange(reducer, reducers)
  const letters = (reducer: number) => (partitioner === 'firstLetter' ? ` (${rangeOf(reducer)})` : '')
  const partitionTitle = (reducer: number) => `Partition ${reducer}${letters(reducer)}`
  const partitionRule =
    partitioner !== 'firstLetter'
      ? `A ${noun} goes to partition hash(${noun}) mod ${reducers}, with ${HASH_FUNCTION_NAMES[partitioner]} and without the sign bit.`
      : boundaries
        ? `A ${noun} is compared with the range boundaries as text, ignoring case.`
        : `The first letter of a ${noun} chooses its partition. A ${noun} that does not start with a to z goes to partition 0. Real systems hash the ${noun}.`
  return (
    <>
      <ExerciseSection
        title={combiner ? 'Map, combine and partition' : 'Map and partition'}
        subtitle={
          combiner ? (
            <mark className={styles.saved}>
              The combiner saves {emitted - shuffled} of {formatCount(emitted, 'pair')}
            </mark>
          ) : (
            'each partition is sorted by key'
          )
        }
        explanation={
          hasRules && (
            <>
              {combiner && <b>The combiner adds up the values of a {noun} within one map task. </b>}
              {partitionRule}
            </>
          )
        }
      >
        <Table
          className={styles.table}
          titles={[
            { title: 'Map task and split', 'data-detail': 'column' },
            'Map output',
            ...range(reducers).map(partitionTitle),
          ]}
        >
          {answer.maps.map(({ split, emitted, partitions }, task) => (
            <tr key={task}>
              <th scope="row" data-detail="column">
                Map task {task} {split && <q dir="auto">{split}</q>}
              </th>
              <ListCell title="Map output" field="emitted" items={emitted} {...following} />
              {partitions.map((pairs, reducer) => (
                <ListCell
                  key={reducer}
                  title={partitionTitle(reducer)}
                  field="partition"
                  items={pairs}
                  {...following}
                />
              ))}
            </tr>
          ))}
        </Table>
      </ExerciseSection>
      <ExerciseSection title="Shuffle and reduce" subtitle="each reducer fetches its partition from every map task">
        <Table className={styles.table} titles={['Reducer', 'Values grouped by key', 'Output']}>
          {answer.reduces.map(({ groups, output }, reducer) => (
            <tr key={reducer}>
              <th scope="row">
                Reducer {reducer}
                {letters(reducer)}
              </th>
              <ListCell title="Values grouped by key" field="grouped" items={groups} {...following} />
              <ListCell title="Output" field="output" items={output} {...following} />
            </tr>
          ))}
        </Table>
      </ExerciseSection>
      {followed !== undefined && !isTask && (
        <div data-aside>
          <LabeledSelect
            label={`Follow the ${noun}`}
            options={Object.fromEntries(counts.map(([word]) => [word, word]))}
            value={followed}
            onChange={onFollow}
          />
        </div>
      )}
    </>
  )
}
