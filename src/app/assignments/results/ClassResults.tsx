import { Download } from 'lucide-react'
import { useMemo, useState } from 'react'
import type { StudentGrade } from '../../../assignments/grades.ts'
import { listAssignmentItems } from '../../../assignments/items.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { HasFormulasContext } from '../../../ui/formula/TextWithFormulas.tsx'
import { describeClass, summarizeClass } from './classSummary.ts'
import { downloadFeedbackOfClass, downloadGradebook } from './downloads.ts'
import { resolveDuplicates } from './duplicateHandIns.ts'
import { DuplicateFiles, HandInNotes, RejectedFiles } from './FileProblems.tsx'
import styles from './GradingPage.module.css'
import { useGrading } from './gradingStore.ts'
import { ItemTable } from './ItemTable.tsx'
import { StudentDialog } from './StudentDialog.tsx'
import { StudentTable } from './StudentTable.tsx'
import { listStudents } from './studentList.ts'

export function ClassResults({ assignment }: { assignment: LectureDocument }) {
  const { graded, unreadable, files, choices } = useGrading()
  const [filteredItemId, setFilteredItemId] = useState<string>()
  const [openStudent, setOpenStudent] = useState<StudentGrade>()
  const { students, duplicates } = useMemo(() => resolveDuplicates(graded.students, choices), [graded, choices])
  const items = useMemo(() => listAssignmentItems(assignment), [assignment])
  const summary = useMemo(() => summarizeClass(items, students), [items, students])
  const rejected = [...unreadable, ...graded.rejected]
  const undecidedCount = duplicates.filter(({ chosen }) => !chosen).length
  const { start, finding } = describeClass(summary, files.length + unreadable.length)
  const sortById = () => listStudents(students, '', { by: 'id', isDescending: false })
  return (
    <HasFormulasContext value={assignment.formulas ?? false}>
      <div className={styles.headline}>
        <p role="status" data-headline>
          {start}
          {finding && <mark>{finding}</mark>}.
        </p>
        {students.length > 0 && (
          <div className={styles.toolbar}>
            <Button onClick={() => downloadFeedbackOfClass(assignment, sortById())}>Download all feedback</Button>
            <Button weight="solid" onClick={() => downloadGradebook(assignment, { students: sortById(), rejected })}>
              <Download size={16} />
              Download CSV
            </Button>
          </div>
        )}
      </div>
      {undecidedCount > 0 && (
        <p className="error-text">
          {formatCountWithSeparators(undecidedCount, 'student has', 'students have')} several files and no score yet.
          Choose the file that counts below.
        </p>
      )}
      {students.length > 0 && <ItemTable {...{ assignment, summary, filteredItemId }} onFilter={setFilteredItemId} />}
      <div className={styles.columns}>
        <div className={styles.aside}>
          <DuplicateFiles duplicates={duplicates} onOpen={setOpenStudent} />
          <RejectedFiles rejected={rejected} />
          <HandInNotes students={students} onOpen={setOpenStudent} />
        </div>
        {students.length > 0 && (
          <StudentTable
            assignment={assignment}
            items={summary.items}
            students={students}
            filter={summary.items.find(({ item, mostCommonWrong }) => mostCommonWrong && item.id === filteredItemId)}
            onClearFilter={() => setFilteredItemId(undefined)}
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
