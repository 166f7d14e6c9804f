import { useEffect } from 'react'
import type { CourseTopic } from '../../labs/catalog.ts'
import { findLabById } from '../../labs/registry.ts'
import { practiceProgressStore } from '../practice/practiceStore.ts'
import { studyProgressStore } from '../progress/studyProgress.ts'
import { LoadingIndicator } from '../shell/LoadingIndicator.tsx'
import { useLabWithContents } from '../shell/labLoaders.ts'
import { ExplorePart } from './ExplorePart.tsx'
import { GuidePage } from './GuidePage.tsx'
import { LearnPart } from './LearnPart.tsx'
import { PracticePart } from './PracticePart.tsx'
import styles from './TopicPage.module.css'

/** The page of one topic, with the parts Learn, Explore and Practice. An empty part is omitted. */
export function TopicPage({ topic }: { topic: CourseTopic }) {
  useEffect(() => studyProgressStore.syncWithOtherTabs(), [])
  useEffect(() => practiceProgressStore.syncWithOtherTabs(), [])
  const lab = useLabWithContents(findLabById(topic.lab))
  if (lab === undefined) return <LoadingIndicator />
  return (
    <GuidePage {...topic}>
      <div className={styles.parts}>
        <LearnPart topic={topic} />
        <ExplorePart topic={topic} lab={lab} />
        <PracticePart topic={topic} lab={lab} />
      </div>
    </GuidePage>
  )
}
