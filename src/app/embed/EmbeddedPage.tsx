import { findLabById, LABS } from '../../labs/registry.ts'
import { useLoadedRun } from '../../store/session/session.ts'
import { useView } from '../../store/view.ts'
import { ProtocolLayerProvider } from '../layer/ProtocolLayerProvider.tsx'
import { useCurrentProtocolLayer } from '../layer/useCurrentProtocolLayer.ts'
import { LECTURE_URL_HANDLERS } from '../lecture/lectureRouting.ts'
import { getCurrentLink, useUrlSync } from '../routing/links.ts'
import { Logo } from '../shell/Logo.tsx'
import { useLabViews } from '../shell/labLoaders.ts'
import styles from './MinimalRunPage.module.css'
import { MinimalRunPage } from './MinimalRunPage.tsx'

/** Shows a run inside an iframe on another site. */
export function EmbeddedPage() {
  useUrlSync(LABS, LECTURE_URL_HANDLERS)
  const page = useView((view) => view.page)
  const opened = useLoadedRun()
  const views = useLabViews(findLabById(opened?.scenario.lab))
  const layer = useCurrentProtocolLayer()
  return (
    <ProtocolLayerProvider lens={layer?.lens}>
      <MinimalRunPage views={layer?.views ?? views} home={<OpenInAppLink link={getCurrentLink()} />}>
        {page && (
          <main className={styles.other}>
            <p>Only runs can be embedded. Open this page in Clusterscope instead.</p>
            <OpenInAppLink link={location.href.replace(/\?[^#]*/, '')} />
          </main>
        )}
      </MinimalRunPage>
    </ProtocolLayerProvider>
  )
}

/** The product name, as a link that opens the same step in the full app. */
function OpenInAppLink({ link = './' }: { link?: string | undefined }) {
  return (
    <a className={styles.home} href={link} target="_blank" rel="noopener" title="Open this step in Clusterscope">
      <Logo />
      <span>Clusterscope</span>
    </a>
  )
}
