import { useCallback } from 'react'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { formatCountWithSeparators, formatWithSeparators } from '../../../engine/text/plural.ts'
import { PlainHeadline } from '../../../ui/formula/PlainHeadline.tsx'
import { TextWithFormulas } from '../../../ui/formula/TextWithFormulas.tsx'
import { Table } from '../../../ui/table/Table.tsx'
import { openLectureAt } from '../../lecture/presentLecture.ts'
import { type ClassSummary, formatShare, type ItemSummary } from './classSummary.ts'
import styles from './GradingPage.module.css'
import { describeSolution } from './itemLinks.ts'
import { NewTabLink, ReplayLink } from './ReplayLink.tsx'
import { useAsyncValue } from './useAsyncValue.ts'

interface ItemTableProps {
  assignment: LectureDocument
  summary: ClassSummary
  /** The ID of the item whose most common wrong answer filters the students. */
  filteredItemId: string | undefined
  onFilter(itemId: string | undefined): void
}

/** Shows how the class did on each item, and which wrong answer is worth teaching again. */
export function ItemTable(props: ItemTableProps) {
  const { items, studentCount } = props.summary
  const correct = `Correct, of ${formatCountWithSeparators(studentCount, 'student')}`
  const links = { title: <span className="visually-hidden">Links</span> }
  return (
    <Table
      className={styles.items}
      caption="Results by item"
      visuallyHidden="caption"
      titles={['Item', correct, 'Correct answer', 'Most common wrong answer', links]}
    >
      {items.map((row) => (
        <ItemRow key={row.item.id} row={row} {...props} />
      ))}
    </Table>
  )
}

function ItemRow({ row, assignment, summary, filteredItemId, onFilter }: ItemTableProps & { row: ItemSummary }) {
  const { item, number, correctCount, unansweredCount, mostCommonWrong: wrong } = row
  const { studentCount } = summary
  const solution = useAsyncValue(useCallback(() => describeSolution(assignment, item), [assignment, item]))
  const example = item.kind === 'question' ? undefined : wrong?.students[0]
  const wrongChoice = item.keyStep.choices?.find(({ text }) => text === wrong?.answer)
  const isFiltered = filteredItemId === item.id
  const hasWrongAnswers = correctCount + unansweredCount < studentCount
  return (
    <tr data-item={item.id} data-hardest={row === summary.hardest || undefined}>
      <th scope="row">
        <b className={styles.number}>{number}</b> <b>{item.stop.title}</b>{' '}
        <small>
          <PlainHeadline claim={item.keyStep.claim} />
        </small>
      </th>
      <td>
        <span className={styles.share}>
          <b>{formatShare(correctCount, studentCount)}</b>
          <span aria-hidden="true">
            <i style={{ width: `${(100 * correctCount) / studentCount}%` }} />
            <i style={{ width: `${(100 * (wrong?.students.length ?? 0)) / studentCount}%` }} />
          </span>
        </span>
        {unansweredCount > 0 && <small>{formatWithSeparators(unansweredCount)} without an answer</small>}
      </td>
      <td data-label="Correct answer: ">
        <TextWithFormulas text={solution?.answer} />
      </td>
      <td data-label="Most common wrong answer: ">
        {wrong ? (
          <>
            <button
              type="button"
              className={styles.wrongAnswer}
              aria-pressed={isFiltered}
              title="List only these students"
              onClick={() => onFilter(isFiltered ? undefined : item.id)}
            >
              <b>
                <TextWithFormulas text={wrong.answer ?? 'This mistake'} />
              </b>{' '}
              from {formatCountWithSeparators(wrong.students.length, 'student')}
              {wrong.isTied && ' (tied)'}
            </button>{' '}
            <small>
              <TextWithFormulas text={wrong.mistake ?? wrongChoice?.explanation} />
            </small>
          </>
        ) : (
          <small>{hasWrongAnswers ? 'No known mistake' : 'No wrong answers'}</small>
        )}
      </td>
      <td className={styles.links}>
        {item.kind === 'question' && (
          // A new tab would need a URL that holds the whole assignment, with its answers.
          <button type="button" className={styles.link} onClick={() => openLectureAt(assignment, item.screen)}>
            Show question
          </button>
        )}
        {solution?.path && (
          <NewTabLink path={solution.path} context={`item ${number}`}>
            Show solution
          </NewTabLink>
        )}
        {example && <ReplayLink assignment={assignment} item={item} number={number} student={example} isExample />}
      </td>
    </tr>
  )
}
