import { formatCount } from '../../../engine/text/plural.ts'
import { formatWorksheetProblemHeading, type Worksheet } from '../../../problems/export/worksheet.ts'
import { withoutProblemHints } from '../../../problems/hints.ts'
import { MOCK_EXAM_PATH } from '../../../problems/mockExam.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { ExportChoices } from '../../export/ExportChoices.tsx'
import { createWorksheetChoices } from '../export/problemExportChoices.ts'
import type { MockExamProgress } from '../practiceProgress.ts'
import { restartMockExam, submitMockExam } from '../practiceStore.ts'
import { ExamProblemNumber } from './ExamProblemNumber.tsx'
import type { ExamProblemStatus } from './examStatus.ts'
import styles from './MockExam.module.css'
import { MockExamHeading } from './MockExamHeading.tsx'
import { StudyLink } from './StudyLink.tsx'

const TITLE = 'Mock exam'

const isDone = ({ status }: ExamProblemStatus): boolean => status === 'answered' || status === 'correct'

interface Props {
  readonly exam: MockExamProgress
  readonly problems: readonly ExamProblemStatus[]
  onOpen(index: number): void
}

/** The list of an exam's problems. It is the exam's cover, the last check before submitting, and the results. */
export function MockExamOverview({ exam: { path, entries, isSubmitted }, problems, onOpen }: Props) {
  const isStarted = isSubmitted || entries.length > 0
  const firstOpen = problems.findIndex((problem) => !isDone(problem))
  const doneCount = problems.filter(isDone).length
  const total = formatCount(problems.length, 'problem')
  const createWorksheet = (): Worksheet => {
    const printed = problems.map(({ type, problem }, index) => ({
      heading: formatWorksheetProblemHeading(type, index),
      problem: withoutProblemHints(problem),
    }))
    return { title: TITLE, sheets: [{ title: TITLE, problems: printed }] }
  }
  return (
    <section className={styles.cover} data-exam-overview={doneCount}>
      <MockExamHeading>
        {isStarted
          ? `You ${isSubmitted ? 'solved' : 'have answered'} ${doneCount} of ${total}.`
          : `This mock exam has ${total}.`}
      </MockExamHeading>
      <p>
        {isSubmitted
          ? 'Open a problem to see its solution and the reason for each entry.'
          : 'You can change your answers until you submit the exam. Then you see your results.'}
      </p>
      <div className={styles.actions}>
        {(isSubmitted || firstOpen >= 0) && (
          <Button weight="solid" onClick={() => onOpen(Math.max(0, firstOpen))}>
            {isSubmitted ? 'Review answers' : isStarted ? 'Continue' : 'Start exam'}
          </Button>
        )}
        {isStarted && !isSubmitted && (
          <Button weight={firstOpen < 0 ? 'solid' : 'plain'} onClick={() => submitMockExam(path)}>
            Submit exam
          </Button>
        )}
        <a href={`#${MOCK_EXAM_PATH}`}>New exam</a>
        {isSubmitted && <Button onClick={() => restartMockExam(path)}>Take the exam again</Button>}
      </div>
      <ol className={styles.problems}>
        {problems.map(({ type, status, summary }, index) => (
          <li key={index}>
            <button type="button" onClick={() => onOpen(index)}>
              <ExamProblemNumber index={index} status={status} />
              <span>
                {type.topic}: {type.title}
                {isStarted && <small>{summary}</small>}
              </span>
            </button>
            {isSubmitted && <StudyLink type={type} />}
          </li>
        ))}
      </ol>
      <details>
        <summary>For instructors</summary>
        <p className={styles.share}>This page’s link gives everybody the same exam, without your answers.</p>
        <ExportChoices title={TITLE} choices={createWorksheetChoices(createWorksheet)} />
      </details>
    </section>
  )
}
