// Sets the theme before the first paint, so that a dark page never flashes white. This is a separate file
// because the Content Security Policy forbids inline scripts.
;(() => {
  // When the app is embedded, the host page chooses the theme in the URL.
  let theme = new URLSearchParams(location.search).get('embed')
  try {
    theme ??= JSON.parse(localStorage.getItem('clusterscope.preferences')).state.theme
  } catch {
    // No preference is stored, or storage is blocked. Use the system theme.
  }
  if (theme !== 'light' && theme !== 'dark') {
    theme = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light'
  }
  document.documentElement.dataset.theme = theme
})()
