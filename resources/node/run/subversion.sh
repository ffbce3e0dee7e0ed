# Refuses a new Subversion URL that the working copy of the deployment synchronizer would not follow.

# Prints the working copies that would keep their repository although the plan changes the URL (facts: subversion, working copy).
print_outdated_working_copies() {
    current_url=$(print_setting carbon.xml SvnUrl DeploymentSynchronizer | sed 's/&amp;/\&/g; s|/*$||')
    [ "$(print_setting carbon.xml SvnUrlAppendTenantId DeploymentSynchronizer)" = false ] && appends_now=0 || appends_now=1
    [ -n "$current_url" ] && [ "$current_url:$appends_now" != "$(say "$svn_url" | tr -d ' '):$appends_tenant" ] || return 0
    for working_copy in "$server_home/$artifact_path" "$server_home"/repository/tenants/*; do
        [ -d "$working_copy/.svn" ] || continue
        tenant=/${working_copy##*/}
        [ "$tenant" != /server ] || tenant=/-1234
        [ "$appends_tenant" = 1 ] || tenant=
        LC_ALL=C svn info --non-interactive -- "$working_copy@" 2>/dev/null | grep -q -x -F "URL: $canonical_svn_url$tenant" ||
            printf '%s ' "$working_copy"
    done
}

# Fails and sets `repository_problem` if the plan has another Subversion URL than the node would use.
uses_planned_repository() {
    [ -n "$svn_url" ] && [ -z "$is_missing" ] && as_owner test -d "$server_home/$artifact_path/.svn" || return 0
    outdated_copies=$(call_as_owner print_outdated_working_copies)
    [ -n "$outdated_copies" ] || return 0
    repository_problem=$(format_message "the Subversion URL changes, but the server would go on using the old repository. Stop all servers, and copy the repository to its new place with svnadmin dump and load. Then run \"svn relocate OLD-URL %1\" as %2 in %3, and deploy again. For a new path in the same repository, use svn move and svn switch instead" \
        "$canonical_svn_url" "$account" "${outdated_copies% }")
    return 1
}
