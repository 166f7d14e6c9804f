import { type ReactNode, useEffect } from 'react'
import { TOPICS_IN_STUDY_ORDER } from '../../labs/topics.ts'
import { userManualUrl } from '../../ui/manualUrl.ts'
import { SharedSvgDefs } from '../../ui/stage/SharedSvgDefs.tsx'
import { createDialogOpener } from '../dialogs/dialogStore.ts'
import { OfflineStatus } from '../offline/OfflineStatus.tsx'
import { practiceProgressStore, usePracticeProgress } from '../practice/practiceStore.ts'
import { isProgressUnsaved } from '../progress/progressFile.ts'
import { studyProgressStore, useStudyProgress } from '../progress/studyProgress.ts'
import { ChapterCard } from './ChapterCard.tsx'
import { HomeHero } from './HomeHero.tsx'
import { MoreTopicLinks, ProgressCommands, ToolLinks } from './HomeLinkLists.tsx'
import styles from './HomePage.module.css'
import { LectureCard } from './LectureCard.tsx'
import { chooseLectureToStudy } from './lectureStudyStatus.ts'
import { PracticeCards } from './PracticeCards.tsx'
import { listChapterStatuses, listLectureStatuses, suggestWhatToStudy } from './studySuggestion.ts'

/** The home page: what to study next, then the chapters, the lectures, practice, and all other content. */
export function HomePage() {
  useEffect(() => studyProgressStore.syncWithOtherTabs(), [])
  useEffect(() => practiceProgressStore.syncWithOtherTabs(), [])
  const study = useStudyProgress()
  const practice = usePracticeProgress()
  const hasProgress = [study.lectures, study.lessons, practice.answers].some(({ length }) => length > 0)
  const chapters = listChapterStatuses(study)
  const lectures = listLectureStatuses(study)
  const currentChapter = chooseLectureToStudy(chapters) ?? chapters[0]
  const cards = TOPICS_IN_STUDY_ORDER.map((topic) => {
    const status = chapters.find(({ lecture }) => lecture.id === topic.chapter?.id)
    return { topic, status, isCurrent: status !== undefined && status === currentChapter }
  })
    // The wide card comes first, because in other positions it could leave a gap in the grid.
    .sort((a, b) => Number(b.isCurrent) - Number(a.isCurrent))
  return (
    <main className={styles.page} tabIndex={-1} data-ready="true" data-home>
      <SharedSvgDefs />
      <HomeHero isFirstVisit={!hasProgress} next={suggestWhatToStudy(study)} />
      <section className={styles.chapters}>
        <h2>Core topics</h2>
        <ul>
          {cards.map((card) => (
            <ChapterCard key={card.topic.id} {...card} />
          ))}
        </ul>
      </section>
      <Band title="More topics" intro="Study these topics in any order.">
        <MoreTopicLinks />
      </Band>
      <Band title="Lectures" intro="Follow the same material in the order of the lecture slides.">
        {lectures.map((status) => (
          <LectureCard key={status.lecture.id} status={status} />
        ))}
      </Band>
      <Band title="Practice" intro="Solve exam-style problems with new numbers each time.">
        <PracticeCards progress={practice} />
      </Band>
      <Band title="Tools" intro="Use your own numbers, files and code.">
        <ToolLinks />
      </Band>
      <Band
        title="Your progress"
        intro={
          isProgressUnsaved()
            ? 'This browser cannot store your progress. Export it before you close the page.'
            : 'Your progress is stored only in this browser. Nothing is sent to a server.'
        }
      >
        <ProgressCommands hasProgress={hasProgress} />
      </Band>
      <footer className={styles.footer}>
        <span>Clusterscope</span>
        <OfflineStatus />
        <a href={userManualUrl('tutorial')}>Tutorial</a>
        <a href={userManualUrl()}>Manual</a>
        <button type="button" onClick={createDialogOpener('help')}>
          Keyboard shortcuts
        </button>
      </footer>
    </main>
  )
}

function Band({ title, intro, children }: { title: string; intro: string; children: ReactNode }) {
  return (
    <section className={styles.band}>
      <div className={styles.intro}>
        <h2>{title}</h2>
        <p>{intro}</p>
      </div>
      {children}
    </section>
  )
}
