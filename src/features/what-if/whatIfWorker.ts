import { serveWorkerTask } from '../../store/worker/serveWorkerTask.ts'
import { simulateDeliveryOrders } from './simulateOrders.ts'

serveWorkerTask(simulateDeliveryOrders)
