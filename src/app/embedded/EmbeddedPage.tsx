import { LABS } from '../../labs/registry.ts'
import { useSession } from '../../store/session.ts'
import { useView } from '../../store/view.ts'
import { Brand } from '../Brand.tsx'
import { Through } from '../inside/Through.tsx'
import { useLayer } from '../inside/useLayer.ts'
import { useLabViews } from '../labParts.ts'
import { currentLink, useLink } from '../useLink.ts'
import styles from './RunPage.module.css'
import { RunPage } from './RunPage.tsx'

/** Shows a run inside an iframe on another site. */
export function EmbeddedPage() {
  useLink(LABS)
  const page = useView((view) => view.page)
  const opened = useSession((session) => session.opened)
  const views = useLabViews(LABS.find(({ id }) => id === opened?.scenario.lab))
  const layer = useLayer()
  return (
    <Through lens={layer?.lens}>
      <RunPage views={layer?.views ?? views} home={<Home link={currentLink()} />}>
        {page && (
          <main className={styles.other}>
            <p>Only runs can be embedded. Open this page in Clusterscope instead.</p>
            <Home link={location.href.replace(/\?[^#]*/, '')} />
          </main>
        )}
      </RunPage>
    </Through>
  )
}

/** The product name, as a link that opens the same step in the full app. */
function Home({ link = './' }: { link?: string | undefined }) {
  return (
    <a className={styles.home} href={link} target="_blank" rel="noopener" title="Open this step in Clusterscope">
      <Brand />
      <span>Clusterscope</span>
    </a>
  )
}
