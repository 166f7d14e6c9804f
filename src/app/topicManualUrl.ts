import type { CourseTopic } from '../labs/catalog.ts'
import { userManualUrl } from '../ui/manualUrl.ts'

export const userManualUrlForTopic = ({ id, manual = id }: CourseTopic): string => userManualUrl(manual)
