// The entry of the single file's page, which shows the app or an exported run.
import '../styles/tokens.css'
import '../styles/base.css'
import './startup.css'
import { openManualLinksInNewTabs } from './openManualLinksInNewTabs.ts'
import { adaptToRestrictedFrame } from './restrictedFrame.ts'
import { serveBundledFiles } from './serveBundledFiles.ts'
import { readContent, readStartPath } from './singleFileHtml.ts'

serveBundledFiles()
adaptToRestrictedFrame()
openManualLinksInNewTabs()
document.documentElement.dataset.startPath = readStartPath() ?? ''
const started = readContent('run') === undefined ? import('../main.tsx') : import('./showExportedRun.tsx')
started.catch(reportError)
