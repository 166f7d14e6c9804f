import { useCallback, useState } from 'react'
import type { AnswerGroup } from '../../../assignments/answerGroups.ts'
import type { AssignmentItem } from '../../../assignments/items.ts'
import type { MarkedStudent } from '../../../assignments/markStudent.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { PlainHeadline } from '../../../ui/formula/PlainHeadline.tsx'
import { TextWithFormulas } from '../../../ui/formula/TextWithFormulas.tsx'
import { AnswerDecisionFields } from './AnswerDecisionFields.tsx'
import styles from './Decisions.module.css'
import page from './GradingPage.module.css'
import { describeSolution } from './itemLinks.ts'
import { LongList } from './LongList.tsx'
import { useAsyncValue } from './useAsyncValue.ts'

const FIRST_GROUP_COUNT = 30
const MAX_LABEL_LENGTH = 60

interface AnswerGroupsProps {
  assignment: LectureDocument
  item: AssignmentItem
  number: number
  groups: readonly AnswerGroup[]
  onOpen(student: MarkedStudent): void
}

/** The answers to one item, each with the fields that mark it. */
export function AnswerGroups({ assignment, item, number, groups, onOpen }: AnswerGroupsProps) {
  const solution = useAsyncValue(useCallback(() => describeSolution(assignment, item), [assignment, item]))
  // The open answers come first, but an answer must not move away while the teacher marks it.
  const [settled] = useState(() => new Set(groups.flatMap(({ key, grade }) => (grade.undecided ? [] : key))))
  const sorted = groups.toSorted((a, b) => Number(settled.has(a.key)) - Number(settled.has(b.key)))
  const isWritten = item.kind === 'question' && item.keyStep.entry?.kind === 'written'
  const points = formatCountWithSeparators(item.points, 'point')
  return (
    <section className={styles.section} data-answers={item.id}>
      <h2>
        Item {number}.{' '}
        {item.kind === 'problem' ? (
          item.stop.title
        ) : (
          <PlainHeadline claim={item.keyStep.claim} stopKind={item.stop.kind} />
        )}
      </h2>
      <p className={styles.modelAnswer}>
        {isWritten ? `Written answer, ${points}.` : `${points}.`}{' '}
        {solution?.answer && item.kind !== 'task' && (
          <>
            {isWritten ? 'Your model answer: ' : 'Correct answer: '}
            <TextWithFormulas text={solution.answer} />
          </>
        )}
      </p>
      <LongList
        entries={sorted}
        firstCount={FIRST_GROUP_COUNT}
        getKey={({ key }) => key}
        render={(group) => {
          const { text, grade, students, needsTeacher } = group
          const automatic = grade.automatic ?? grade
          const [example] = students
          return (
            <AnswerDecisionFields group={group} label={`Answer to item ${number}: ${text.slice(0, MAX_LABEL_LENGTH)}`}>
              <p className={styles.answer}>
                “<bdi>{needsTeacher ? text : <TextWithFormulas text={text} />}</bdi>”
              </p>
              {!isWritten && (
                <small>
                  The grader gives {automatic.score} of {group.max}, with this feedback:{' '}
                  <TextWithFormulas text={automatic.reason} />
                </small>
              )}
              {example && (
                <button
                  type="button"
                  className={page.link}
                  title={`Show the answers of ${example.id}`}
                  onClick={() => onOpen(example)}
                >
                  {formatCountWithSeparators(students.length, 'student')}
                </button>
              )}
            </AnswerDecisionFields>
          )
        }}
      />
    </section>
  )
}
