import { Download } from 'lucide-react'
import { useMemo, useState } from 'react'
import { listAssignmentItems } from '../../../assignments/items.ts'
import type { GradesByFingerprint } from '../../../assignments/markClass.ts'
import type { HandInSelection } from '../../../assignments/selectHandIns.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { HasFormulasContext } from '../../../ui/formula/TextWithFormulas.tsx'
import { applyStudentFilter, describeClass, type StudentFilter, summarizeClass } from './classSummary.ts'
import { downloadFeedbackOfClass, downloadGradebook } from './downloads.ts'
import { DuplicateFiles, HandInNotes, RejectedFiles, ReplacedFiles } from './FileProblems.tsx'
import styles from './GradingPage.module.css'
import { useGrading } from './gradingStore.ts'
import { ItemTable } from './ItemTable.tsx'
import { StudentDialog } from './StudentDialog.tsx'
import { StudentTable } from './StudentTable.tsx'
import { listStudents } from './studentList.ts'
import { collectStudentResults, type GradedHandIn, listUngradedHandIns } from './studentResults.ts'

interface ClassResultsProps {
  assignment: LectureDocument
  selection: HandInSelection
  grades: GradesByFingerprint
}

export function ClassResults({ assignment, selection, grades }: ClassResultsProps) {
  const choices = useGrading((state) => state.choices)
  const [filter, setFilter] = useState<StudentFilter>()
  const [openStudent, setOpenStudent] = useState<GradedHandIn>()
  const { students, duplicates } = useMemo(
    () => collectStudentResults(selection, grades, choices),
    [selection, grades, choices],
  )
  const items = useMemo(() => listAssignmentItems(assignment), [assignment])
  const summary = useMemo(() => summarizeClass(items, students), [items, students])
  const { handInsByStudent, rejected, replaced } = selection
  const unchosenCount = duplicates.filter(({ chosen }) => !chosen).length
  const undecidedCount = summary.items.flatMap(({ undecided }) => undecided).length
  // A download must not lack the students whose files are still waiting.
  const canDownload = students.length > 0 && listUngradedHandIns(selection, grades).length === 0
  const { start, finding } = describeClass(summary, [...handInsByStudent.values()].flat().length + rejected.length)
  const sortById = () => listStudents(students, '', { by: 'id', isDescending: false })
  return (
    <HasFormulasContext value={assignment.formulas ?? false}>
      <div className={styles.headline}>
        <p role="status" data-headline>
          {start}
          {finding && <mark>{finding}</mark>}.
        </p>
        {canDownload && (
          <div className={styles.toolbar}>
            <Button onClick={() => downloadFeedbackOfClass(assignment, sortById())}>Download all feedback</Button>
            <Button weight="solid" onClick={() => downloadGradebook(assignment, { students: sortById(), rejected })}>
              <Download size={16} />
              Download CSV
            </Button>
          </div>
        )}
      </div>
      {unchosenCount > 0 && (
        <p className="error-text">
          {formatCountWithSeparators(unchosenCount, 'student has', 'students have')} several files and no score yet.
          Choose the file that counts below.
        </p>
      )}
      {undecidedCount > 0 && (
        <p>
          <b>{formatCountWithSeparators(undecidedCount, 'answer is', 'answers are')} undecided.</b> The scores include
          no points for the parts that the grader could not interpret.
        </p>
      )}
      {students.length > 0 && <ItemTable {...{ assignment, summary, filter }} onFilter={setFilter} />}
      <div className={styles.columns}>
        <div className={styles.aside}>
          <DuplicateFiles duplicates={duplicates} onOpen={setOpenStudent} />
          <RejectedFiles rejected={rejected} />
          <ReplacedFiles replaced={replaced} />
          <HandInNotes students={students} onOpen={setOpenStudent} />
        </div>
        {students.length > 0 && (
          <StudentTable
            assignment={assignment}
            items={summary.items}
            students={students}
            filter={applyStudentFilter(summary.items, filter)}
            onClearFilter={() => setFilter(undefined)}
            onOpen={setOpenStudent}
          />
        )}
      </div>
      {openStudent && (
        <StudentDialog
          assignment={assignment}
          items={summary.items}
          student={openStudent}
          onClose={() => setOpenStudent(undefined)}
        />
      )}
    </HasFormulasContext>
  )
}
