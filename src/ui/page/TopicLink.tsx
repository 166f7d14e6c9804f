import { isEmbedded } from '../../store/embedded.ts'
import { useIsPresenting } from '../../store/view.ts'
import styles from './TopicLink.module.css'

/** The topic at the start of a breadcrumb. It links to the topic's page, except on a projector and in an embed. */
export function TopicLink({ title, path }: { title: string; path: string }) {
  const name = <b>{title}</b>
  if (useIsPresenting() || isEmbedded) return name
  return (
    <a className={styles.link} href={`#${path}`}>
      {name}
    </a>
  )
}
