import { ArrowRight, Flag, Pencil, StepForward } from 'lucide-react'
import { createArray } from '../../engine/text/collections.ts'
import { setPredictMode } from '../../features/predict/quizControls.ts'
import type { CourseTopic } from '../../labs/catalog.ts'
import type { LabWithContents } from '../../labs/lab.ts'
import { listOwnValuesPagesOfTopic } from '../../labs/topics.ts'
import { EXERCISE_TYPES } from '../../problems/exerciseTypes.ts'
import { countCorrectResults, findProblemTypeProgress, PROBLEMS_PER_SET } from '../practice/practiceProgress.ts'
import { usePracticeProgress } from '../practice/practiceStore.ts'
import { useStudyProgress } from '../progress/studyProgress.ts'
import { openBuiltInScenario } from '../routing/links.ts'
import { EntryRow } from './ExplorePart.tsx'
import guide from './GuidePage.module.css'
import { DisclosureRow, LinkRow } from './LinkRow.tsx'
import styles from './TopicPage.module.css'
import { describeTopicEntry } from './topicEntries.ts'

/** The topic's problems, the forms for a student's own values, the challenges and Predict mode. */
export function PracticePart({ topic, lab }: { topic: CourseTopic; lab: LabWithContents }) {
  const finished = useStudyProgress(({ lessons }) => lessons)
  const { problems, challenges, predict } = topic
  if (!problems && !challenges && !predict) return null
  const startPredicting = (name: string) => {
    setPredictMode(true)
    openBuiltInScenario(lab.id, name)
  }
  return (
    <section className={styles.practice} aria-label="Practice">
      <h2>Practice</h2>
      <p>Test yourself before the exam.</p>
      <ProblemList topic={topic} />
      <OwnValuesLinks topic={topic} />
      {challenges && (
        <DisclosureRow
          Icon={Flag}
          label="Challenges"
          status={`${challenges.filter((name) => finished.includes(name)).length} of ${challenges.length} solved`}
        >
          {challenges.map((name) => (
            <EntryRow key={name} {...describeTopicEntry(topic, lab, name)} />
          ))}
        </DisclosureRow>
      )}
      {predict && <LinkRow Icon={StepForward} label="Predict the next step" onClick={() => startPredicting(predict)} />}
    </section>
  )
}

const listTypesOfTopic = ({ problems = [] }: CourseTopic) => EXERCISE_TYPES.filter(({ id }) => problems.includes(id))

function ProblemList({ topic }: { topic: CourseTopic }) {
  const progress = usePracticeProgress()
  const types = listTypesOfTopic(topic)
    .filter(({ load }) => load !== undefined)
    .map((type) => ({
      ...type,
      solved: countCorrectResults(findProblemTypeProgress(progress, type.id)?.results ?? []),
    }))
  const [next] = types.toSorted((a, b) => a.solved - b.solved)
  if (next === undefined) return null
  return (
    <>
      <a className={styles.problem} href={`#/practice/${next.id}`}>
        <small>Next problem</small>
        <span>{next.title}</span>
        <b>
          Solve this problem
          <ArrowRight size={15} />
        </b>
      </a>
      <h3>Problems with new numbers each time</h3>
      {types.map(({ id, title, solved }) => (
        <a key={id} className={guide.row} href={`#/practice/${id}`} data-problem-type={id}>
          <span className={guide.label}>{title}</span>
          <span className={styles.dots} role="img" aria-label={`${solved} of ${PROBLEMS_PER_SET} solved`}>
            {createArray(PROBLEMS_PER_SET, (i) => (
              <i key={i} data-filled={i < solved} />
            ))}
          </span>
        </a>
      ))}
    </>
  )
}

function OwnValuesLinks({ topic }: { topic: CourseTopic }) {
  const links = listOwnValuesPagesOfTopic(topic).map(({ lab, id, subject }) => ({
    label: subject,
    path: `/${lab}/${id}`,
  }))
  const row = { Icon: Pencil, label: 'Solve with your own values' }
  if (links.length <= 1) return links[0] && <LinkRow {...row} path={links[0].path} />
  return (
    <DisclosureRow {...row}>
      {links.map((link) => (
        <LinkRow key={link.path} {...link} />
      ))}
    </DisclosureRow>
  )
}
