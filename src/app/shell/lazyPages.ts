// The pages and panels that a lecture loads before it shows them.
import { lazyComponent } from '../../ui/lazyComponent.ts'

export const LazyLecturePage = lazyComponent(async () => (await import('../lecture/LecturePage.tsx')).LecturePage)
export const LazySectionPage = lazyComponent(
  async () => (await import('../lecture/SectionTitlePage.tsx')).SectionTitlePage,
)
export const LazyLabPageHost = lazyComponent(async () => (await import('./LabPageHost.tsx')).LabPageHost)
export const LazyLectureBar = lazyComponent(
  async () => (await import('../lecture/LectureNavigationBar.tsx')).LectureNavigationBar,
)
export const LazyActivityPanel = lazyComponent(
  async () => (await import('../lecture/activity/ActivityPanel.tsx')).ActivityPanel,
)
