import { serveWorkerTask } from '../../../../store/worker/serveWorkerTask.ts'
import { simulateWarsCurves, WARS_PLOT_TRIALS, type WarsPlotRequest } from './curves.ts'

/** Simulates the curves for one pair of charts. */
export const warsCurvesWorkerTask = (request: WarsPlotRequest) => simulateWarsCurves(request, WARS_PLOT_TRIALS)

serveWorkerTask(warsCurvesWorkerTask)
