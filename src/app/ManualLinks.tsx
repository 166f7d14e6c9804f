import { findTopic, type Topic } from '../labs/topics.ts'
import { builtInNameOf } from '../store/session/openRun.ts'
import { useSession } from '../store/session/session.ts'
import { useView } from '../store/view.ts'
import { manualUrl } from './manualUrl.ts'
import { topicManualUrl } from './topicManualUrl.ts'

function useCurrentTopic(): Topic | undefined {
  const page = useView((view) => view.page)
  const topicOfRun = useSession(({ opened }) => opened && findTopic(opened.scenario.lab, builtInNameOf(opened)))
  if (page === undefined) return topicOfRun
  return page.kind === 'lab' ? findTopic(page.lab, page.id) : undefined
}

/** Links to the manual. They open a new tab, so that the current run stays open. */
export function ManualLinks({ className }: { className: string | undefined }) {
  const topic = useCurrentTopic()
  const links = [
    { label: 'Manual', url: manualUrl() },
    { label: 'Tutorial', url: manualUrl('tutorial') },
    ...(topic ? [{ label: `This topic: ${topic.title}`, url: topicManualUrl(topic) }] : []),
  ]
  return (
    <nav className={className} aria-label="Manual">
      {links.map(({ label, url }) => (
        <a key={url} href={url} target="_blank" rel="noopener">
          {label}
        </a>
      ))}
    </nav>
  )
}
