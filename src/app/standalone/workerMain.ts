// The entry of every worker in the single file.
import workers from 'virtual:bundled-workers'
import { serveBundledFiles } from './serveBundledFiles.ts'

serveBundledFiles()
workers[self.name]?.().catch(reportError)
