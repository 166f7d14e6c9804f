import { byRole, type Scope } from './common.ts'

export const manual = {
  topicLink: byRole('link', /^This topic/),
  contents: byRole('navigation', 'Contents'),
  pageLink: (scope: Scope, page: string) => scope.locator(`a[href="${page}.html"]`),
  appLink: (scope: Scope, route: string) => scope.locator(`main a[href="../#/${route}"]`).first(),
}
