import thumbnailLoaders from 'virtual:topic-pictures'
import { Code, type LucideIcon, MousePointerClick } from 'lucide-react'
import { Fragment, useEffect, useState } from 'react'
import { formatCount } from '../../engine/text/plural.ts'
import type { CourseTopic } from '../../labs/catalog.ts'
import type { LabWithContents } from '../../labs/lab.ts'
import { COMPARISON_PAGE_ID } from '../../store/compareSide.ts'
import { PrerenderedSvg } from '../home/PrerenderedSvg.tsx'
import { LESSON_THUMBNAIL_SIZE, type ThumbnailsByPath } from '../home/thumbnailData.ts'
import { FinishedLessonTick } from '../progress/FinishedLessonTick.tsx'
import { openNewScenario } from '../routing/newScenario.ts'
import guide from './GuidePage.module.css'
import { DisclosureRow, LinkRow } from './LinkRow.tsx'
import { OWN_CODE_TOOLS } from './ownCodeTools.ts'
import styles from './TopicPage.module.css'
import { describeTopicEntry, type TopicEntry } from './topicEntries.ts'

const BUILD_HINT = 'Change a small system while it runs, or open the live system in its second tab'

/** "Build your own", the main lessons, and a closed list of all other lessons. */
export function ExplorePart({ topic, lab }: { topic: CourseTopic; lab: LabWithContents }) {
  const thumbnails = useLessonThumbnails(topic)
  const describe = (name: string) => describeTopicEntry(topic, lab, name)
  const groups = Object.entries(topic.more ?? {})
  const count = groups.flatMap(([, names]) => names).length
  const tool = OWN_CODE_TOOLS[topic.id]
  return (
    <section className={styles.explore} aria-label="Explore">
      <h2>Explore</h2>
      <p>Step through a lesson, then change it and see the effect.</p>
      {topic.build && <EntryRow {...describe(topic.build)} hint={BUILD_HINT} Icon={MousePointerClick} />}
      <ul className={styles.lessons}>
        {topic.lessons.map(describe).map(({ name, path, title, slides }) => (
          <li key={name}>
            <a className={guide.tile} href={`#${path}`} data-entry={name}>
              <PrerenderedSvg size={LESSON_THUMBNAIL_SIZE} markup={thumbnails[path] ?? ''} />
              {title}
              <FinishedLessonTick name={name} />
              {slides && <small data-slides>{slides}</small>}
            </a>
          </li>
        ))}
      </ul>
      {tool && <LinkRow Icon={Code} label={tool.title} hint={tool.note} onClick={tool.open} />}
      <DisclosureRow label="More lessons" status={count > 0 ? formatCount(count, 'lesson') : undefined}>
        {groups.map(([heading, names]) => (
          <Fragment key={heading}>
            <h3>{heading}</h3>
            {names.map((name) => (
              <EntryRow key={name} {...describe(name)} />
            ))}
          </Fragment>
        ))}
        <h3>Your own runs</h3>
        {!topic.build && (
          <LinkRow label="New scenario" hint="Start with an empty system" onClick={() => void openNewScenario(lab)} />
        )}
        <EntryRow {...describe(COMPARISON_PAGE_ID)} />
      </DisclosureRow>
    </section>
  )
}

export function EntryRow({ name, title, slides, ...row }: TopicEntry & { Icon?: LucideIcon }) {
  const label = (
    <>
      {title}
      <FinishedLessonTick name={name} />
      {slides && <small data-slides>{slides}</small>}
    </>
  )
  return <LinkRow {...row} label={label} />
}

function useLessonThumbnails({ id }: CourseTopic): ThumbnailsByPath {
  const [thumbnails, setThumbnails] = useState({})
  useEffect(() => {
    // If the thumbnails fail to load, the page still shows its text.
    thumbnailLoaders[id]?.().then(
      (module) => setThumbnails(module.default),
      () => {},
    )
  }, [id])
  return thumbnails
}
