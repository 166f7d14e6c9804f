// The entry of the single file. The same script runs the app, an exported run and every worker.
import workers from 'virtual:bundled-workers'
import '../styles/tokens.css'
import '../styles/base.css'
import './startup.css'
import './bundledWorker.ts'
import { openManualLinksInNewTabs } from './openManualLinksInNewTabs.ts'
import { adaptToRestrictedFrame } from './restrictedFrame.ts'
import { serveBundledFiles } from './serveBundledFiles.ts'
import { readContent, readStartPath } from './singleFileHtml.ts'

function start(): Promise<unknown> | undefined {
  if (typeof document === 'undefined') return workers[self.name]?.()
  adaptToRestrictedFrame()
  openManualLinksInNewTabs()
  document.documentElement.dataset.startPath = readStartPath() ?? ''
  return readContent('run') === undefined ? import('../main.tsx') : import('./showExportedRun.tsx')
}

serveBundledFiles()
start()?.catch(reportError)
