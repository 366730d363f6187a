import 'pretendard/dist/web/variable/pretendardvariable-dynamic-subset.css';
import '@fontsource-variable/jetbrains-mono/wght.css';

/**
 * Web fonts, loaded after the first paint. The stylesheets only declare subsets, and the browser
 * fetches those in use.
 */
