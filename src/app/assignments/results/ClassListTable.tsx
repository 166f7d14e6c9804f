import { useMemo } from 'react'
import type { ClassMarks } from '../../../assignments/markClass.ts'
import type { MarkedStudent } from '../../../assignments/markStudent.ts'
import { Table } from '../../../ui/table/Table.tsx'
import { listClassRows } from './classStatus.ts'
import styles from './GradingPage.module.css'
import { useFirstEntries } from './LongList.tsx'
import { Score, StatusLabels } from './StudentStatus.tsx'

const FIRST_ROW_COUNT = 60

/** Shows the effect of each decision, and who is missing or late. */
export function ClassListTable({ marks, onOpen }: { marks: ClassMarks; onOpen(student: MarkedStudent): void }) {
  const rows = useMemo(() => listClassRows(marks), [marks])
  const [shown, moreButton] = useFirstEntries(rows, FIRST_ROW_COUNT)
  const hasNames = rows.some(({ name }) => name)
  const title = marks.roster ? `Class list from ${marks.roster.platform}` : 'Students who have handed in'
  return (
    <section className={styles.classList}>
      <h2>{title}</h2>
      <Table caption={title} visuallyHidden="caption" titles={[hasNames && 'Student', 'ID', 'Score', 'Status']}>
        {shown.map(({ key, name, id, student, labels }) => {
          const idCell = student ? (
            <button type="button" className={styles.studentId} onClick={() => onOpen(student)}>
              {id}
            </button>
          ) : (
            <bdi className={styles.code}>{id}</bdi>
          )
          return (
            <tr key={key}>
              <th scope="row">{hasNames ? <bdi>{name ?? id}</bdi> : idCell}</th>
              {hasNames && <td>{idCell}</td>}
              <td className={styles.score}>{student ? <Score student={student} /> : '–'}</td>
              <td>
                {labels.length > 0 ? <StatusLabels labels={labels} /> : <span className="muted-text">Graded</span>}
              </td>
            </tr>
          )
        })}
      </Table>
      {moreButton}
    </section>
  )
}
