import { decideCase } from '../../../assignments/decisions.ts'
import type { IdentityCase } from '../../../assignments/identityCases.ts'
import type { ClassMarks } from '../../../assignments/markClass.ts'
import type { MarkedStudent } from '../../../assignments/markStudent.ts'
import type { CaseDecision } from '../../../loading/readDecisions.ts'
import { isRepeatedClick } from '../../../ui/controls/doubleClickGuard.ts'
import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import styles from './Decisions.module.css'
import page from './GradingPage.module.css'
import { changeDecisions } from './gradingStore.ts'
import { LongList } from './LongList.tsx'
import { Score } from './StudentStatus.tsx'

const FIRST_CASE_COUNT = 20

interface IdentityCasesProps {
  marks: ClassMarks
  onOpen(student: MarkedStudent): void
}

export function IdentityCases(props: IdentityCasesProps) {
  const { cases } = props.marks
  return (
    cases.length > 0 && (
      <section className={styles.section} aria-label="Hand-ins to identify">
        <h2>Which hand-ins count, and for which students?</h2>
        <p>Each of these hand-ins gets a score only after your decision.</p>
        <LongList
          entries={cases}
          firstCount={FIRST_CASE_COUNT}
          getKey={({ handIns }) => handIns[0]?.key ?? ''}
          render={(identityCase) => <CaseFields identityCase={identityCase} {...props} />}
        />
      </section>
    )
  )
}

function CaseFields({
  identityCase,
  marks,
  onOpen,
}: IdentityCasesProps & { identityCase: IdentityCase<MarkedStudent> }) {
  const { text, handIns, options, decision } = identityCase
  const decide = (counted: CaseDecision['counted'] | undefined) =>
    changeDecisions((decisions) => decideCase(decisions, identityCase, counted))
  const only = handIns.length === 1 ? handIns[0] : undefined
  const chosenKey = options.some(({ isChosen }) => isChosen) ? undefined : decision?.counted[0]?.student
  const candidates = [...marks.missing, ...(marks.roster?.students.filter(({ key }) => key === chosenKey) ?? [])]
  return (
    <fieldset className={styles.identityCase}>
      <legend className={styles.answer}>{text}</legend>
      {handIns.map((handIn) => (
        <p key={handIn.key} className={styles.file}>
          <bdi>{handIn.file}</bdi>
          <button type="button" className={page.link} title="Show the answers" onClick={() => onOpen(handIn)}>
            <span>
              <Score student={handIn} />
            </span>
          </button>
        </p>
      ))}
      <div className={styles.points}>
        {options.map(({ label, counted, isChosen }, i) => (
          <button
            key={i}
            type="button"
            aria-pressed={isChosen}
            onClick={({ nativeEvent }) => decide(isChosen && !isRepeatedClick(nativeEvent) ? undefined : counted)}
          >
            {label}
          </button>
        ))}
      </div>
      {only && candidates.length > 0 && (
        <LabeledSelect
          label="Count it for another student"
          options={
            { '': 'Choose a student', ...Object.fromEntries(candidates.map(({ key, name }) => [key, name])) } as Record<
              string,
              string
            >
          }
          value={chosenKey ?? ''}
          onChange={(student) => decide(student ? [{ hand_in: only.key, student }] : undefined)}
        />
      )}
    </fieldset>
  )
}
