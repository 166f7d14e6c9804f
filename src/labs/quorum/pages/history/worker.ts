import { serveWorkerTask } from '../../../../store/worker/serveWorkerTask.ts'
import { checkUserHistory } from './checkUserHistory.ts'

serveWorkerTask(checkUserHistory)
