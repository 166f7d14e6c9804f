import type { RejectedFile, ReplacedFile } from '../../../assignments/grades.ts'
import type { MarkedStudent } from '../../../assignments/markStudent.ts'
import type { UngradedStudent } from '../../../assignments/ungradedStudents.ts'
import { appendToGroup } from '../../../engine/text/collections.ts'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import type { RosterStudent } from '../../../loading/readRoster.ts'
import styles from './GradingPage.module.css'
import { LongList } from './LongList.tsx'
import { StatusLabels } from './StudentStatus.tsx'

export function RejectedFiles({ rejected }: { rejected: readonly RejectedFile[] }) {
  const filesByReason = new Map<string, string[]>()
  for (const { file, reason } of rejected) appendToGroup(filesByReason, reason, file)
  return (
    rejected.length > 0 && (
      <section className={styles.problems} aria-label="Files that could not be graded">
        <h2>{formatCountWithSeparators(rejected.length, 'file')} could not be graded</h2>
        <LongList
          entries={[...filesByReason]}
          render={([reason, files]) => (
            <>
              <LongList entries={files} render={(file) => <bdi className={styles.rejectedName}>{file}</bdi>} />
              <p>{reason}</p>
            </>
          )}
        />
      </section>
    )
  )
}

export function ReplacedFiles({ replaced }: { replaced: readonly ReplacedFile[] }) {
  const renderFile = (label: string, file: string) => (
    <p>
      {label}: <bdi className={styles.code}>{file}</bdi>
    </p>
  )
  return (
    replaced.length > 0 && (
      <section className={styles.problems} aria-label="Replaced files">
        <h2>A later download replaced {formatCountWithSeparators(replaced.length, 'file')}</h2>
        <LongList
          entries={[...Map.groupBy(replaced, ({ submitter }) => submitter)]}
          render={([submitter, files]) => (
            <>
              <bdi>{submitter}</bdi>
              <LongList entries={files} render={({ file }) => renderFile('Before', file)} />
              <LongList entries={files[0].replacedBy} render={(file) => renderFile('Now', file)} />
            </>
          )}
        />
      </section>
    )
  )
}

export function MissingStudents({ missing }: { missing: readonly RosterStudent[] }) {
  return (
    missing.length > 0 && (
      <section className={styles.problems} aria-label="Students without a hand-in">
        <h2>{formatCountWithSeparators(missing.length, 'student has', 'students have')} no hand-in that counts</h2>
        <LongList
          entries={missing}
          render={({ name, id, unknownStatus }) => (
            <>
              <bdi>{name}</bdi> <bdi className={styles.code}>{id}</bdi>{' '}
              {unknownStatus && <StatusLabels labels={[{ text: unknownStatus }]} />}
            </>
          )}
        />
      </section>
    )
  )
}

export function UngradedStudents({ ungraded }: { ungraded: readonly UngradedStudent[] }) {
  return (
    ungraded.length > 0 && (
      <section className={styles.problems} aria-label="Students without a usable file">
        <h2>{formatCountWithSeparators(ungraded.length, 'student has', 'students have')} no usable file</h2>
        <LongList
          entries={ungraded}
          render={({ name, id, problem }) => (
            <>
              <bdi>{name}</bdi> <bdi className={styles.code}>{id}</bdi>{' '}
              <StatusLabels labels={[{ text: problem, needsTeacher: true }]} />
            </>
          )}
        />
      </section>
    )
  )
}

export function HandInNotes({
  students,
  onOpen,
}: {
  students: readonly MarkedStudent[]
  onOpen(student: MarkedStudent): void
}) {
  const noted = students.filter(({ notes }) => notes?.length)
  return (
    noted.length > 0 && (
      <section className={styles.problems} aria-label="Notes on graded files">
        <h2>{formatCountWithSeparators(noted.length, 'graded file has', 'graded files have')} notes</h2>
        <LongList
          entries={noted}
          render={(student) => (
            <>
              <button type="button" className={styles.studentId} onClick={() => onOpen(student)}>
                {student.id}
              </button>
              <p>{student.notes?.join(' ')}</p>
            </>
          )}
        />
      </section>
    )
  )
}
