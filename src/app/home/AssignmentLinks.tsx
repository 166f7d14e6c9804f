import {
  assignmentTitles,
  CURRENT_COPY_PATH_PREFIX,
  lastStudentIds,
} from '../assignments/student/startedAssignments.ts'
import styles from './HomePage.module.css'

/** Leads back to each assignment for which a student has entered an ID in this browser. */
export function AssignmentLinks() {
  const ids = lastStudentIds.listIds().sort()
  return (
    ids.length > 0 && (
      <ul className={styles.assignments} aria-label="Your assignments">
        {ids.map((id) => (
          <li key={id}>
            <a href={`#/${CURRENT_COPY_PATH_PREFIX}${id}`}>
              Continue: <bdi>{assignmentTitles.read(id) ?? id}</bdi>
            </a>
          </li>
        ))}
      </ul>
    )
  )
}
