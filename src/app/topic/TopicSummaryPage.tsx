import { Printer } from 'lucide-react'
import { useEffect, useState } from 'react'
import type { LectureDocument } from '../../engine/lecture/lecture.ts'
import type { CourseTopic } from '../../labs/catalog.ts'
import { formatTopicPath } from '../../labs/topics.ts'
import { stripHeadlineMarkup } from '../../narration/story/keyStepClaims.ts'
import { showLoadErrorNotice } from '../../store/notices.ts'
import { Button } from '../../ui/controls/Button.tsx'
import type { CapturedScreen } from '../export/captureScreen.ts'
import { loadBuiltInLecture } from '../lecture/loadLecture.ts'
import { ScreenBody } from '../lecture/ScreenBody.tsx'
import { captureChapterFigures, findSummaryOfChapter } from './captureSummary.ts'
import styles from './TopicSummaryPage.module.css'

/** A chapter's summary and two of its figures, which print on one sheet of A4 or Letter paper. */
export function TopicSummaryPage({ topic }: { topic: CourseTopic }) {
  const [chapter, setChapter] = useState<LectureDocument>()
  const [figures, setFigures] = useState<readonly CapturedScreen[]>()
  useEffect(() => {
    const controller = new AbortController()
    async function load({ id, figures: screens }: NonNullable<CourseTopic['chapter']>) {
      const loaded = await loadBuiltInLecture(id)
      if (controller.signal.aborted) return
      setChapter(loaded)
      setFigures(await captureChapterFigures(loaded, screens, controller.signal))
    }
    if (topic.chapter)
      load(topic.chapter).catch(() => {
        if (!controller.signal.aborted) showLoadErrorNotice('the summary')
        setFigures([])
      })
    return () => controller.abort()
  }, [topic])
  const summary = chapter && findSummaryOfChapter(chapter)
  const claim = summary && stripHeadlineMarkup(summary.claim)
  return (
    <main className={styles.page} tabIndex={-1} data-ready="true" data-topic-summary aria-busy={!figures}>
      <nav className={styles.tools} aria-label="Summary">
        <a href={`#${formatTopicPath(topic)}`}>Back to {topic.title}</a>
        <Button weight="solid" disabled={!figures} onClick={() => print()}>
          <Printer size={16} />
          Print
        </Button>
      </nav>
      <article className={styles.sheet}>
        <h1>{chapter?.title ?? topic.title}</h1>
        {claim && <h2>{claim}</h2>}
        {summary?.body && <ScreenBody body={summary.body} />}
        {figures?.map(({ headline, picture, altText }) => (
          <figure key={headline}>
            {headline !== claim && <figcaption>{headline}</figcaption>}
            <img src={`data:image/svg+xml,${encodeURIComponent(picture.svg)}`} alt={altText} />
          </figure>
        )) ?? <p role="status">Drawing the figures…</p>}
      </article>
    </main>
  )
}
