import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import styles from './GradingPage.module.css'
import { changeClassWork, useGrading } from './gradingStore.ts'

const LIST_NAMES = { Moodle: 'Moodle’s grading worksheet', Canvas: 'Canvas’s gradebook export' } as const

export function ClassListInUse() {
  const classList = useGrading((state) => state.classList)
  return (
    classList && (
      <small>
        <span role="status">
          The class list is {LIST_NAMES[classList.roster.platform]} <bdi>{classList.file}</bdi>, with{' '}
          {formatCountWithSeparators(classList.roster.students.length, 'student')}.
        </span>{' '}
        <button type="button" className={styles.link} onClick={() => changeClassWork('classList', () => undefined)}>
          Remove the class list
        </button>
      </small>
    )
  )
}
