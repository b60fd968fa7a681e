// An empty anchor right before a link marks a heading that has moved to the link's target.
// The server never sees the part of a URL after #, so only the browser can redirect.
function followMovedHeading() {
  const anchor = document.getElementById(location.hash.slice(1));
  if (anchor?.matches("a:empty") && anchor.nextElementSibling?.href) {
    location.replace(anchor.nextElementSibling.href);
  }
}

followMovedHeading();
addEventListener("hashchange", followMovedHeading);
