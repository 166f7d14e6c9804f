import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { findById } from '../../../engine/text/collections.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { ModalDialog } from '../../../ui/dialog/ModalDialog.tsx'
import { TextWithFormulas } from '../../../ui/formula/TextWithFormulas.tsx'
import { AnswerLinks } from './AnswerLinks.tsx'
import type { ItemSummary } from './classSummary.ts'
import { downloadFeedback } from './downloads.ts'
import styles from './GradingPage.module.css'
import { MarkedAnswer } from './MarkedAnswer.tsx'
import type { GradedHandIn } from './studentResults.ts'
import { UndecidedBadge } from './UndecidedBadge.tsx'

interface StudentDialogProps {
  assignment: LectureDocument
  items: readonly ItemSummary[]
  student: GradedHandIn
  onClose(): void
}

/** One hand-in: each answer, the reason for its score, and its replay. */
export function StudentDialog({ assignment, items, student, onClose }: StudentDialogProps) {
  return (
    <ModalDialog title={`Answers of ${student.id}`} className={styles.dialog} onClose={onClose}>
      <div className={styles.handIn}>
        <div className={styles.toolbar}>
          <p>
            Score: <b>{student.score}</b> of {student.max} <UndecidedBadge student={student} />
            <small>
              <bdi>{student.file}</bdi>
            </small>
            {student.copies?.map((file) => (
              <small key={file}>
                Identical: <bdi>{file}</bdi>
              </small>
            ))}
          </p>
          <Button onClick={() => downloadFeedback(assignment, student)}>Download feedback</Button>
        </div>
        {student.notes?.map((note, i) => (
          <p key={i}>{note}</p>
        ))}
        <ol>
          {items.map(({ item, number }) => {
            const grade = findById(student.items, item.id)
            const { title } = item.stop
            return (
              <li key={item.id} data-item={item.id}>
                <div className={styles.toolbar}>
                  <h3>
                    {number}. {title}
                  </h3>
                  {grade?.undecided && <span className={styles.undecided}>Undecided</span>}
                  {grade?.score} of {item.points}
                </div>
                <MarkedAnswer grade={grade} />
                <p className="muted-text">
                  <TextWithFormulas text={grade?.reason} />
                </p>
                <AnswerLinks {...{ assignment, item, number, student }} />
              </li>
            )
          })}
        </ol>
      </div>
    </ModalDialog>
  )
}
