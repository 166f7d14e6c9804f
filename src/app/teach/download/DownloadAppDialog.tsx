import type { ReactElement } from 'react'
import { APP_VERSION, RELEASE_NAME } from '../../../engine/version.ts'
import { runWorkerTask } from '../../../store/worker/runWorkerTask.ts'
import { Dialog } from '../../dialogs/Dialog.tsx'
import { type ExportChoice, ExportChoices } from '../../export/ExportChoices.tsx'
import type { ProgressReporter } from '../../export/progressReporter.ts'
import { loadSingleFileHtml } from '../../standalone/singleFileHtml.ts'
import type { zipSiteInWorker } from './siteZipWorker.ts'

function zipSite({ report, unlessCanceled }: ProgressReporter): Promise<readonly BlobPart[]> {
  const worker = new Worker(new URL('./siteZipWorker.ts', import.meta.url), { type: 'module' })
  const zipping = new Promise<readonly BlobPart[]>((resolve, reject) => {
    runWorkerTask<typeof zipSiteInWorker>(worker, location.href, {
      onProgress: (fraction) => void report(fraction).catch(reject),
      onResult: (result) => (typeof result === 'string' ? reject(new Error(result)) : resolve(result)),
      onError: (message = 'a part of the app could not be loaded. Reload the page.') => reject(new Error(message)),
    })
  })
  return unlessCanceled(zipping).finally(() => worker.terminate())
}

const SINGLE_FILE: ExportChoice = {
  name: 'One file',
  hint: 'Students open it with a double click, also offline. It cannot run Python.',
  formats: [
    {
      label: 'Download HTML',
      extension: 'html',
      type: 'text/html',
      fileName: `${RELEASE_NAME}.html`,
      make: async ({ unlessCanceled }) => [await unlessCanceled(loadSingleFileHtml())],
    },
  ],
}

const SITE: ExportChoice = import.meta.env.IS_SINGLE_FILE
  ? {
      name: 'Website',
      hint: `This file does not contain the website. Get ${RELEASE_NAME}.zip from the release, or from the Teach page of a hosted copy.`,
      formats: [],
    }
  : {
      name: 'Website',
      hint: 'Unpack it into any folder of a web server. It includes Python.',
      formats: [
        {
          label: 'Download zip',
          extension: 'zip',
          type: 'application/zip',
          fileName: `${RELEASE_NAME}.zip`,
          make: zipSite,
        },
      ],
    }

/** Offers the app itself, as one file or as a site. */
export function DownloadAppDialog({ onClose }: { onClose(): void }): ReactElement {
  return (
    <Dialog title={`Download Clusterscope ${APP_VERSION}`} onClose={onClose}>
      <ExportChoices title={RELEASE_NAME} choices={[SINGLE_FILE, SITE]} />
    </Dialog>
  )
}
