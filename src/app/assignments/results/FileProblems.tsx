import { type ReactNode, useState } from 'react'
import type { RejectedFile, ReplacedFile } from '../../../assignments/grades.ts'
import { appendToGroup } from '../../../engine/text/collections.ts'
import { formatCountWithSeparators, formatWithSeparators } from '../../../engine/text/plural.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import styles from './GradingPage.module.css'
import { chooseHandIn } from './gradingStore.ts'
import type { DuplicateHandIns, GradedHandIn } from './studentResults.ts'

const FIRST_ENTRY_COUNT = 5
const MORE_ENTRY_COUNT = 100

/** Shows the first entries of a list that may have thousands, and more on request. */
function LongList<Entry>({ entries, render }: { entries: readonly Entry[]; render(entry: Entry): ReactNode }) {
  const [shownCount, setShownCount] = useState(FIRST_ENTRY_COUNT)
  const hiddenCount = entries.length - shownCount
  return (
    <>
      <ul>
        {entries.slice(0, shownCount).map((entry, i) => (
          <li key={i}>{render(entry)}</li>
        ))}
      </ul>
      {entries.length > FIRST_ENTRY_COUNT && (
        <Button onClick={() => setShownCount(hiddenCount > 0 ? shownCount + MORE_ENTRY_COUNT : FIRST_ENTRY_COUNT)}>
          {hiddenCount > 0 ? `Show more (${formatWithSeparators(hiddenCount)} left)` : 'Show fewer'}
        </Button>
      )}
    </>
  )
}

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

type OpenStudent = (student: GradedHandIn) => void

export function DuplicateFiles({
  duplicates,
  onOpen,
}: {
  duplicates: readonly DuplicateHandIns[]
  onOpen: OpenStudent
}) {
  return (
    duplicates.length > 0 && (
      <section className={styles.problems} aria-label="Students with several files">
        <h2>{formatCountWithSeparators(duplicates.length, 'student has', 'students have')} several files</h2>
        <p>Choose the file that counts. The results and the downloads leave out a student without a chosen file.</p>
        <LongList
          entries={duplicates}
          render={({ studentId, candidates, chosen, hasCopy }) => (
            <fieldset>
              <legend className={styles.code}>{candidates[0]?.id}</legend>
              {hasCopy && <p>Different submitters handed in the same file.</p>}
              {candidates.map((candidate) => (
                <div key={candidate.file} className={styles.candidate}>
                  <label>
                    <input
                      type="radio"
                      name={`file of ${studentId}`}
                      checked={candidate === chosen}
                      onChange={() =>
                        chooseHandIn(studentId, { chosen: candidate.key, candidates: candidates.map(({ key }) => key) })
                      }
                    />
                    <bdi>{candidate.file}</bdi>
                  </label>
                  <button
                    type="button"
                    className={styles.link}
                    title="Show the answers"
                    onClick={() => onOpen(candidate)}
                  >
                    {candidate.score} of {candidate.max}
                  </button>
                </div>
              ))}
            </fieldset>
          )}
        />
      </section>
    )
  )
}

export function HandInNotes({ students, onOpen }: { students: readonly GradedHandIn[]; onOpen: OpenStudent }) {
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
