import { withEntry } from '../../../problems/entries.ts'
import { withoutProblemHints } from '../../../problems/hints.ts'
import { formatExamPositionPath, type MockExamProblem } from '../../../problems/mockExam.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { navigateToPath } from '../../routing/openPath.ts'
import { AnswerForm } from '../AnswerForm.tsx'
import { GradedPracticeAnswer } from '../GradedPracticeAnswer.tsx'
import { ProblemSheet } from '../ProblemSheet.tsx'
import { findMockExamProgress, withMockExamProgress } from '../practiceProgress.ts'
import { savePracticeAnswer, usePracticeProgress } from '../practiceStore.ts'
import { ExamProblemNumber } from './ExamProblemNumber.tsx'
import { computeExamProblemStatuses } from './examStatus.ts'
import styles from './MockExam.module.css'
import { MockExamOverview } from './MockExamOverview.tsx'
import { StudyLink } from './StudyLink.tsx'

interface Props {
  readonly path: string
  readonly problems: readonly MockExamProblem[]
  /** The index of the open problem. Without it, the overview is open. */
  readonly position: number | undefined
}

/** An exam's overview, or one of its problems. Each has its own URL, so the browser's Back stays inside the exam. */
export function MockExamView({ path, problems, position = -1 }: Props) {
  const exam = findMockExamProgress(usePracticeProgress(), path)
  const { entries, isSubmitted } = exam
  const statuses = computeExamProblemStatuses(problems, exam)
  const open = (index?: number) => navigateToPath(formatExamPositionPath(path, index))
  const current = problems[position]
  if (!current) return <MockExamOverview key={String(isSubmitted)} exam={exam} problems={statuses} onOpen={open} />

  const problem = isSubmitted ? current.problem : withoutProblemHints(current.problem)
  const overviewLabel = isSubmitted ? 'Results' : 'Overview'
  const isLast = position === problems.length - 1
  const nextLabel = isLast ? `Go to the ${overviewLabel.toLowerCase()}` : 'Next problem'
  const openNext = () => open(isLast ? undefined : position + 1)
  const saveEntry = (index: number, text: string) =>
    savePracticeAnswer((progress) => {
      // Another tab may have answered other parts or problems since this render.
      const stored = findMockExamProgress(progress, path).entries
      return withMockExamProgress(progress, path, {
        entries: problems.map((_, i) => (i === position ? withEntry(stored[i], index, text) : (stored[i] ?? []))),
      })
    })
  return (
    <>
      <nav className={styles.bar} aria-label="Exam problems">
        <Button onClick={() => open()}>{overviewLabel}</Button>
        {statuses.map(({ status }, index) => (
          <button
            key={index}
            type="button"
            aria-label={`Problem ${index + 1}: ${status}`}
            aria-current={index === position ? 'step' : undefined}
            onClick={() => open(index)}
          >
            <ExamProblemNumber index={index} status={status} />
          </button>
        ))}
      </nav>
      <ProblemSheet
        key={position}
        problem={problem}
        title={`Mock exam · Problem ${position + 1} of ${problems.length} · ${current.type.topic}`}
        gradedEntries={isSubmitted ? (entries[position] ?? []) : undefined}
      >
        {isSubmitted ? (
          <GradedPracticeAnswer problem={problem} entries={entries[position]}>
            <Button weight="solid" onClick={openNext}>
              {nextLabel}
            </Button>
            <StudyLink type={current.type} />
          </GradedPracticeAnswer>
        ) : (
          <AnswerForm
            problem={problem}
            draft={entries[position]}
            submitLabel={nextLabel}
            allowsEmptyEntries
            onEntryChange={saveEntry}
            onSubmit={openNext}
          />
        )}
      </ProblemSheet>
    </>
  )
}
